/** How one attempt ends. The main thread imports this file, so it must not load the engine. */
import type { Objection } from "../../engine/objections/objection.ts";
import type { SearchFailure, Unjudged } from "../result.ts";

/** The error that has ended a worker's search. If `objection` is set, the spec may be fine. */
export interface Halt extends SearchFailure {
  readonly objection?: Objection;
}

export interface Objected {
  readonly objection: Objection;
  /** The result if no attempt follows. Its failure says why the search has ended. */
  readonly abandoned: Unjudged;
}

export type SearchOutcome = Unjudged | Objected;

/** Returns the outcome of a search that has this result, and that `halt` has ended unless it is null. */
export function outcomeOf(result: Unjudged, halt: Halt | null): SearchOutcome {
  if (halt === null) return result;
  const { objection, ...failure } = halt;
  return objection === undefined ? result : { objection, abandoned: { ...result, failure } };
}

/** An attempt with an objection counts as failed. */
export function resultOfAttempt(outcome: SearchOutcome): Unjudged {
  return "objection" in outcome ? outcome.abandoned : outcome;
}

export function objectionOfAttempt(outcome: SearchOutcome): Objection | null {
  return "objection" in outcome ? outcome.objection : objectionOfError(outcome);
}

export function objectionOfError({
  failure,
  states,
}: Pick<Unjudged, "failure" | "states">): Objection | null {
  return failure && objectionOfFailure(failure, states.distinct);
}

/** An error is an objection too, because a reduction may have caused it. */
export function objectionOfFailure(failure: Halt, statesSearched: number): Objection | null {
  const { objection, kind, message, falseIgnore, falseShortcut: reduction } = failure;
  if (objection !== undefined) return objection;
  if (kind === "system") return null;
  if (falseIgnore === undefined)
    return { reason: kind === "rule" ? "broken-rule" : "error", because: message.split("\n", 1)[0] };
  const network = {
    network: falseIgnore,
    because: "its test is true for a message that may have an effect",
    refusal: message,
    ...(reduction !== undefined && { reduction }),
  };
  const tested = reduction === undefined ? "an m.ignore" : `the shortcut "${reduction}"`;
  return { reason: "false-ignore", because: `the test of ${tested} is false`, network, statesSearched };
}
