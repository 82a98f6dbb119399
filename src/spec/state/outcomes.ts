/** Evaluates the result of an action, and finds the states that the action has built and lost. */
import { hasBundle } from "../source-facts.ts";
import { Unordered } from "../values/unordered.ts";
import { type Outcome, State } from "./state.ts";

/** Evaluates lazy outcomes, such as generators, into nested arrays. */
export function allOf(outcome: Outcome): Outcome {
  const isSeveral =
    typeof outcome === "object" &&
    outcome !== null &&
    !(outcome instanceof State) &&
    (outcome instanceof Unordered || Symbol.iterator in outcome);
  return isSeveral
    ? Unordered.listOf(outcome as Iterable<State>, "successors").map((one) => allOf(one) as State)
    : outcome;
}

export function everyStateIn(outcome: Outcome, found: State[] = []): State[] {
  if (outcome instanceof State) found.push(outcome);
  else if (Array.isArray(outcome)) for (const one of outcome) everyStateIn(one, found);
  return found;
}

/** Whether neither the action nor one of its alternatives is disabled. A guard may drop what was built before it. */
function isEnabled(outcome: Outcome): boolean {
  return Array.isArray(outcome) ? outcome.length > 0 && outcome.every(isEnabled) : outcome instanceof State;
}

/**
 * Calls an action, and evaluates its outcome into nested arrays. Notes each state that the action has built, but neither
 * returned nor read. Faults wrap an action in further ones; only the innermost call, of the spec's function, is judged.
 */
export function outcomeOf<Argument>(
  action: { run(s: State, argument: Argument): Outcome },
  s: State,
  argument: Argument,
): Outcome {
  const source = State.sourceOfReturned(s);
  // Only a bundle reports `void`. A formula of TLA+ drops states all the time.
  source.built = hasBundle() ? [] : null;
  const outcome = allOf(action.run(s, argument));
  const { built } = source;
  source.built = null;
  if (built === null || built.length === 0 || !isEnabled(outcome)) return outcome;
  // This marks the returned states as used.
  for (const state of everyStateIn(outcome)) State.sourceOfReturned(state);
  if (built.every(State.isUsed)) return outcome;
  const dropped = built.filter((made) => !State.isUsed(made)).map((made) => ({ made, stack: null }));
  source.discarded = [...(source.discarded ?? []), ...dropped];
  return outcome;
}
