/**
 * Finds the action or variable that takes most of the time of a slow search. The first worker times each evaluation of an
 * action that is not cached, with its audit. Cached steps are not timed, so a fast search pays almost nothing.
 */
import type { Engine } from "../engine/engine.ts";
import type { Read } from "../engine/evaluation/observe.ts";
import type { ActionDefinition } from "../spec/model/definitions.ts";
import type { StateVariable } from "../spec/state/state-variable.ts";
import type { Bottleneck, SearchResult, TimeSpent } from "./result.ts";

/** The action and the variable with the most time so far. */
export type Costliest = Omit<Bottleneck, "seconds">;

/** The worker reports after this much timed work, so that the measurement survives if an interrupt terminates it. */
const REPORT_SECONDS = 0.25;
const SLOW_SECONDS = { stopped: 5, complete: 10 };
/** A variable with fewer values leaves most steps to the cache. */
const STATES_PER_VALUE_MAX = 10;

export function timeEvaluations(
  { model, parts, transitions }: Engine,
  report: (most: Costliest) => void,
): void {
  const byAction = new Map<ActionDefinition, number>();
  const byVariable = new Map<StateVariable, number>();
  let unreported = 0;
  transitions.onTimed = (action, reads, seconds) => {
    byAction.set(action, (byAction.get(action) ?? 0) + seconds);
    const variable = withMostValues(reads);
    if (variable !== null) byVariable.set(variable, (byVariable.get(variable) ?? 0) + seconds);
    unreported += seconds;
    if (unreported < REPORT_SECONDS) return;
    unreported = 0;
    report({ action: slowestAction(), ...(byVariable.size > 0 && { variable: slowestVariable() }) });
  };

  function withMostValues(reads: readonly Read[]): StateVariable | null {
    let most = -1;
    for (const { slot } of reads)
      if (most < 0 || parts.countOf(parts.kindAt[slot]) > parts.countOf(most)) most = parts.kindAt[slot];
    return most < 0 ? null : model.variables[most];
  }

  function slowestAction(): TimeSpent {
    const [{ name, location }, seconds] = greatest(byAction);
    return { name, location, seconds };
  }

  function slowestVariable(): TimeSpent & { values: number } {
    const [piece, seconds] = greatest(byVariable);
    const { name, place } = piece.partOf ?? piece;
    return { name, location: place, seconds, values: parts.countOf(piece.ordinal) };
  }
}

function greatest<Key>(seconds: ReadonlyMap<Key, number>): [Key, number] {
  return [...seconds].reduce((most, one) => (one[1] > most[1] ? one : most));
}

/** Returns null unless the search was slow, and one action or variable took more than half of its time. */
export function bottleneckOf(
  { action, variable }: Costliest,
  { states, stopped, violations }: Pick<SearchResult, "states" | "stopped" | "violations">,
  seconds: number,
): Bottleneck | null {
  if (violations.length > 0 || seconds < SLOW_SECONDS[stopped === null ? "complete" : "stopped"]) return null;
  const isMost = (part: TimeSpent): boolean => part.seconds > seconds / 2;
  const isAction = action !== undefined && isMost(action);
  const isVariable =
    variable !== undefined && isMost(variable) && variable.values * STATES_PER_VALUE_MAX > states.distinct;
  return isAction || isVariable
    ? { seconds, ...(isAction && { action }), ...(isVariable && { variable }) }
    : null;
}
