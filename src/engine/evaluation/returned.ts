import { RuleError } from "../../spec/errors.ts";
import { type Outcome, State } from "../../spec/state/state.ts";
import { expectRoom } from "../../spec/values/sizes.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import type { ObservedSource } from "./observe.ts";

/** Returns the states that an action or initializer returned. Generators are run to their end. */
export function forced(outcome: Outcome, source: ObservedSource): State[] {
  if (outcome === null || outcome === undefined || outcome === false) return [];
  if (outcome instanceof State) {
    if (State.sourceOfReturned(outcome) === source) return [outcome];
    throw new RuleError("returned a state saved in an earlier call; start from the current state");
  }
  if (!isSeveral(outcome)) {
    const what = typeof (outcome as { then?: unknown }).then === "function" ? "a promise" : describe(outcome);
    throw new RuleError(`returned ${what}; an action must return its successor states, or nothing`);
  }
  const states: State[] = [];
  for (const one of outcome instanceof Unordered ? Unordered.itemsOf(outcome) : outcome)
    for (const state of forced(one, source)) expectRoom(states.push(state), "successors");
  return states;
}

export function isSeveral<T>(given: unknown): given is Iterable<T> | Unordered<T> {
  return (
    given instanceof Unordered || (typeof given === "object" && given !== null && Symbol.iterator in given)
  );
}

/** Throws unless the answer is a boolean: an object or a promise must not count as true, nor undefined as false. */
export function asAnswer(given: unknown): boolean {
  if (typeof given === "boolean") return given;
  throw new RuleError(`must return true or false, but returned ${describe(given)}`);
}

function describe(given: unknown): string {
  if (given === undefined) return "nothing";
  if (given === null) return "null";
  if (given instanceof Promise) return "a promise";
  return typeof given === "object" ? "an object" : `a ${typeof given}`;
}
