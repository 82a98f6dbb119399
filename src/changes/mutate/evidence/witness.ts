/** The plain data with which the threads of two versions of a spec describe a failure of a mutant. */
import type { Violation } from "../../../engine/step/trace.ts";

/** A step, in a form that another version of the spec can follow. */
export interface WitnessStep {
  readonly action: string;
  /** The arguments of the action, or the ends of a delivery's link. */
  readonly words: readonly string[];
  /** A hash of the received message; absent if it is unknown. */
  readonly content?: number;
}

export interface FailureName {
  /** An "assertion" has the name of its action. A "property" may also be a goal that no state reaches. */
  readonly kind: "property" | "assertion" | "deadlock";
  readonly name: string;
}

/** Selects one failure, the first failure of any kind, or all failures. */
export type Wanted = FailureName | "first" | "all";

export interface Witness extends FailureName {
  /** Null if only a whole search shows the failure, as for a goal or a temporal property. */
  readonly steps: readonly WitnessStep[] | null;
  /** Set if the mutant only keeps the spec from a goal. */
  readonly isGoal?: true;
}

/** The result of a quick search. */
export interface QuickSearchResult {
  /** At most one for each failure. */
  readonly witnesses: readonly Witness[];
  /** Whether the search has seen all states, so that the model has no other failure. */
  readonly isComplete: boolean;
}

/** The result of taking the steps of a witness. */
export interface TakenSteps {
  /** Null if nothing fails. */
  readonly failure: FailureName | null;
  /** Whether each step up to the failure, or to the end, was possible. */
  readonly isWhole: boolean;
  /** A hash of all states on the way. */
  readonly hash: number;
}

export function isSameFailure(one: FailureName, other: FailureName): boolean {
  return one.kind === other.kind && one.name === other.name;
}

/** The action of an assertion may have another name in another version. */
export function isWanted(wanted: Wanted, failure: FailureName): boolean {
  if (typeof wanted === "string") return true;
  return wanted.kind === "assertion" ? failure.kind === "assertion" : isSameFailure(wanted, failure);
}

/** Returns null if an action has only crashed, which shows nothing about the checks. */
export function failureOfViolation({ kind, property: name }: Violation): FailureName | null {
  if (kind === "action-error") return null;
  return { kind: kind === "assertion" || kind === "deadlock" ? kind : "property", name };
}
