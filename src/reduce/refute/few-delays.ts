/** Runs the searches of the bug finder (walks/finder) in one thread. Each gets its usual share of the steps. */
import { DelaySearch } from "../../walks/delays/delay-search.ts";
import { SMALL_CLUSTER_TRACKS } from "../../walks/finder/shares.ts";
import type { Ids } from "../../walks/model-steps.ts";
import type { ModelSystem } from "../../walks/model-system.ts";
import type { Path } from "../../walks/system.ts";

/** The default of `--max-depth` in a simulation. */
const DEPTH_MAX = 200;

/** Returns a real path that ends with a failure of the system; null if the searches meet none. */
export function failureWithFewDelays(system: ModelSystem, mustStop: () => boolean): Path<Ids> | null {
  const tracks = SMALL_CLUSTER_TRACKS.flatMap(([rules, weight]) =>
    rules === null ? [] : { search: new DelaySearch(system, rules, DEPTH_MAX), weight },
  );
  const dueAt = ({ search, weight }: (typeof tracks)[number]): number => search.stepping.stepCount / weight;
  while (!mustStop()) {
    const [next] = tracks.filter(({ search }) => !search.hasEnded).toSorted((a, b) => dueAt(a) - dueAt(b));
    if (next === undefined) return null;
    const path = next.search.advance();
    if (path !== null) return path;
  }
  return null;
}
