/** How a trace was found, which determines whether it is a shortest one. */

import { stopTraits } from "../../engine/stop.ts";
import type { SearchResult } from "../../search/result.ts";

export type TraceOrigin =
  "search" | "partial" | "depthFirst" | "sets" | "paths" | "simulation" | "walk" | "replay";

/** Whether the bug finder has ended a check for any number of rounds. Such a result keeps the counts of the sets. */
export function isOfRefuting({ method, reduce, simulation }: SearchResult): boolean {
  return method === "simulation" && reduce !== undefined && simulation === undefined;
}

export function originOf(result: SearchResult): TraceOrigin {
  const { method, sampled, isDepthFirst, states, stopped, reduce } = result;
  if (isOfRefuting(result)) return "simulation";
  if (method === "paths") return "paths";
  if (reduce?.applied) return "sets";
  if (sampled !== undefined) return sampled.walks ? "walk" : "simulation";
  if (isDepthFirst) return "depthFirst";
  // A shorter path may lead to a loop through states that the search has not expanded.
  return states.queued > 0 || stopTraits(stopped).saw !== "all" ? "partial" : "search";
}

export const ORIGIN_IN_WORDS: Readonly<Record<TraceOrigin, string>> = {
  search: "A shortest trace",
  partial: "A shortest trace",
  depthFirst: "A trace from a depth-first search (shorter traces may exist)",
  sets: "A trace from a search of state sets, with needless steps removed (shorter traces may exist)",
  paths: "A trace from a search by paths, with needless steps removed (shorter traces may exist)",
  simulation: "A trace from a simulation, with needless steps removed (shorter traces may exist)",
  walk: "A random walk (shorter traces may exist)",
  replay: "The trace",
};
