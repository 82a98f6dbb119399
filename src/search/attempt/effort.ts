/** How far the attempts of a check have got. A search that begins again discards its counts, but its report must not. */
import type { Effort, SearchResult } from "../result.ts";

export const NO_EFFORT: Effort = { states: 0, sets: 0, actions: [] };

/** The effort of a result includes that of its earlier attempts. */
export function effortOf({
  states,
  reduce,
  coverage,
  effort = NO_EFFORT,
}: Pick<SearchResult, "states" | "reduce" | "coverage" | "effort">): Effort {
  const own = {
    states: states.distinct,
    sets: reduce?.sets?.stored ?? 0,
    actions: enabledIn(coverage.actions),
  };
  return joinedEffort(effort, own);
}

export function enabledIn(actions: SearchResult["coverage"]["actions"]): string[] {
  return Object.keys(actions).filter((name) => actions[name].enabled > 0);
}

export function joinedEffort(one: Effort, other: Effort): Effort {
  return {
    states: Math.max(one.states, other.states),
    sets: Math.max(one.sets, other.sets),
    actions: [...new Set([...one.actions, ...other.actions])],
  };
}

/** Only a search that has stopped reports its earlier attempts. */
export function withEffort<Result extends Pick<SearchResult, "stopped">>(
  result: Result,
  effort: Effort,
): Result {
  return result.stopped === null ? result : { ...result, effort };
}
