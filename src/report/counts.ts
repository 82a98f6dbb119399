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

/** Returns the number of states or sets that a search has stored, or of the cases that it has solved. */
export function storedOf({ states, reduce }: Counted): { count: number; unit: "state" | "set" | "case" } {
  if (reduce?.paths !== undefined) return { count: reduce.paths.done, unit: "case" };
  if (reduce?.sets !== undefined) return { count: reduce.sets.stored, unit: "set" };
  return { count: states.distinct, unit: "state" };
}

/** Returns a text such as `3,449 states`, `522 sets of states` or `40 cases`. */
export function storedInWords(counted: Counted): string {
  const { count, unit } = storedOf(counted);
  return `${plural(count, unit)}${unit === "set" ? " of states" : ""}`;
}

/** Returns the number of states or sets that the search has stored, but not expanded. */
export function queuedOf({ states, reduce }: Counted): number {
  return reduce?.sets?.queued ?? states.queued;
}
