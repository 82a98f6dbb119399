/** The counts of a search in words. A reduced search counts sets of states or cases, and has no depth. */

import { grouped, plural } from "../base/text/layout.ts";
import type { PathCounts, SearchResult, SetCounts } from "../search/result.ts";

interface Counted {
  readonly states: SearchResult["states"];
  readonly reduce?: SearchResult["reduce"];
}

export function setsInWords({ generated, stored, queued }: SetCounts): string {
  return `${grouped(generated)} generated, ${grouped(stored)} stored, ${grouped(queued)} queued`;
}

function casesInWords({ done, waiting, localStates }: PathCounts): string {
  return `${grouped(done)} done, ${grouped(waiting)} waiting, with ${plural(localStates, "local state")}`;
}

/** Returns the rows of a table, with labels in lower case. */
export function countFacts({ states, reduce }: Counted): { label: string; value: string }[] {
  if (reduce?.paths !== undefined) return [{ label: "cases", value: casesInWords(reduce.paths) }];
  if (reduce?.sets !== undefined) return [{ label: "sets of states", value: setsInWords(reduce.sets) }];
  const { generated, distinct, queued, depth } = states;
  return [
    {
      label: "states",
      value: `${grouped(generated)} generated, ${grouped(distinct)} distinct, ${grouped(queued)} queued`,
    },
    { label: "depth", value: plural(depth, "step") },
  ];
}

/** Returns a text such as `3,449 states`, `522 sets of states` or `40 cases`. */
export function storedInWords({ states, reduce }: Counted): string {
  if (reduce?.paths !== undefined) return plural(reduce.paths.done, "case");
  return reduce?.sets === undefined
    ? plural(states.distinct, "state")
    : `${plural(reduce.sets.stored, "set")} of states`;
}

/** Returns the number of states or sets that the search has stored, but not expanded. */
export function queuedOf({ states, reduce }: Counted): number {
  return reduce?.sets?.queued ?? states.queued;
}
