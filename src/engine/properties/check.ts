/** A "check" is any predicate of the spec that the search evaluates, such as a property or a constraint. */

import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import { withStep } from "../../spec/model/sees.ts";
import type { SpecPredicate } from "../evaluation/evaluate-spec.ts";
import type { StepLabel } from "../evaluation/step-label.ts";
import type { RenamedInstances } from "../symmetry/renamings.ts";

export type CheckKind = SpecPredicate["kind"];

export interface CheckInstance {
  readonly ordinal: number;
  readonly bound: Record<string, unknown>;
  /** Offset in `memory.tables` of the bitmap of the slots that the instance has read. */
  readonly slotsAt: number;
  readonly root: number;
  /** Set on the copy of an instance that is evaluated on a step of a seen action; see `instanceOn`. */
  readonly label?: StepLabel;
}

export interface Check {
  readonly ordinal: number;
  readonly kind: CheckKind;
  readonly name: string;
  readonly bit: number;
  /** The property, or null for constraints and final tests. */
  readonly property: PropertyDefinition | null;
  readonly question: SpecPredicate;
  readonly instances: readonly CheckInstance[];
  readonly renamed: RenamedInstances<CheckInstance>;
  /** The ordinals of the actions to whose steps this step property does not apply. */
  readonly except: ReadonlySet<number>;
  /** The ordinals of the actions whose arguments this step property sees. Their steps are never skipped. */
  readonly seen: ReadonlySet<number>;
  /** The ordinals in `seen` on whose stuttering steps the property is evaluated (spec/model/stuttering.ts). */
  readonly stuttering: ReadonlySet<number>;
  /** False once the search need not evaluate it: it was violated or, for a goal or premise, seen to be true. */
  active: boolean;
}

/** Returns the instance to evaluate on a step that has this label. */
export function instanceOn(check: Check, instance: CheckInstance, label: StepLabel | null): CheckInstance {
  if (label === null || !check.seen.has(label.ordinal)) return instance;
  return { ...instance, label, bound: withStep(check.property!, instance.bound, label) };
}

export interface CheckMember {
  readonly check: Check;
  readonly instance: CheckInstance;
}
