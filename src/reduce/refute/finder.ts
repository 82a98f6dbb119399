/** Runs the tracks of the bug finder (walks/finder) in one thread, on one system. Each gets its usual share of the work. */
import { DelayTrack } from "../../walks/finder/delay-track.ts";
import { type Share, sharesOf } from "../../walks/finder/shares.ts";
import type { Track } from "../../walks/finder/track.ts";
import { WalkTrack } from "../../walks/finder/walk-track.ts";
import type { Ids } from "../../walks/model-steps.ts";
import type { ModelSystem } from "../../walks/model-system.ts";
import type { WalkTrace } from "../../walks/system.ts";

const SEED = 1;

/** The default of `--max-depth` in a simulation. */
const DEPTH_MAX = 200;

/** Returns a real path that ends with a failure of the system; null if the tracks meet none. */
export function failureOfFinder(system: ModelSystem, mustStop: () => boolean): WalkTrace<Ids> | null {
  const shares = sharesOf([{ model: system.engine.model, parameters: {} }]);
  const tracks = shares.map((share) => ({ track: trackOf(share, system, mustStop), weight: share.weight }));
  const dueAt = ({ track, weight }: (typeof tracks)[number]): number => track.work / weight;
  while (!mustStop()) {
    const [next] = tracks.filter(({ track }) => !track.hasEnded).toSorted((a, b) => dueAt(a) - dueAt(b));
    if (next === undefined) return null;
    const found = next.track.advance();
    if (found !== null) return found.path;
  }
  return null;
}

function trackOf({ sized, rules }: Share, system: ModelSystem, mustStop: () => boolean): Track {
  return rules === null
    ? new WalkTrack(sized, {
        seed: SEED,
        depthMax: DEPTH_MAX,
        newSystem: () => system,
        mustStop,
      })
    : new DelayTrack(sized, system, rules, { depthMax: DEPTH_MAX, bytesMax: Number.POSITIVE_INFINITY });
}
