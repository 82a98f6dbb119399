/** A check is a function of the spec that the search evaluates: a property, a premise, a constraint or a final test. */
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Question } from "../evaluation/evaluate-spec.ts";
import type { RenamedInstances } from "../symmetry/renamings.ts";

export type CheckKind = Question["kind"];

export interface CheckInstance {
  readonly ordinal: number;
  readonly bound: Record<string, unknown>;
  /** Position of its bitmap of locations in the shared tables. */
  readonly slotsAt: number;
  /** Where the decision tree of what has been evaluated begins. */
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
  /** Actions whose steps do not count, by ordinal. */
  readonly except: ReadonlySet<number>;
  /** False once it is decided: violated, reached, or its premise was seen. */
  active: boolean;
}

/** A check for certain values of its parameters. */
export interface CheckMember {
  readonly check: Check;
  readonly instance: CheckInstance;
}
