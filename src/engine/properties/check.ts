/** A "check" is any predicate of the spec that the search evaluates, such as a property or a constraint. */
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Question } from "../evaluation/evaluate-spec.ts";
import type { RenamedInstances } from "../symmetry/renamings.ts";

export type CheckKind = Question["kind"];

export interface CheckInstance {
  readonly ordinal: number;
  readonly bound: Record<string, unknown>;
  /** Offset in `memory.tables` of the bitmap of the slots that the instance has read. */
  readonly slotsAt: number;
  readonly root: number;
}

export interface Check {
  readonly ordinal: number;
  readonly kind: CheckKind;
  readonly name: string;
  readonly bit: number;
  /** The property, or null for constraints and final tests. */
  readonly property: PropertyDefinition | null;
  readonly question: Question;
  readonly instances: readonly CheckInstance[];
  readonly renamed: RenamedInstances<CheckInstance>;
  /** The ordinals of the actions to whose steps this step property does not apply. */
  readonly except: ReadonlySet<number>;
  /** False once the search need not evaluate it: it was violated or, for a goal or premise, seen to be true. */
  active: boolean;
}

export interface CheckMember {
  readonly check: Check;
  readonly instance: CheckInstance;
}
