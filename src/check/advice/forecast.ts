/** Estimates from its progress how large a running search becomes. The estimate is usually far too low. */
import type { Progress } from "../../search/result.ts";

/** The growth of the levels is the lowest of this many, and is expected to end within `LEVELS_AHEAD` more. */
const LEVELS_BEHIND = 6;
const LEVELS_AHEAD = 5;

/** In the recorded searches of test/report/progress/profiles.ts, the estimate is at most about this factor too high. */
export const EXCESS_MAX = 2;

/** A search that needs longer is as good as endless for a user who waits for it. */
const SECONDS_MAX = 3600;

/** Returns the final size of the search, divided by its present one. */
export function growthLeft({ countsSets, distinct, queued, levels }: Progress): number {
  if (countsSets) return distinct / Math.max(1, distinct - queued);
  if (levels.length <= LEVELS_BEHIND) return 1;
  const recent = levels.slice(-LEVELS_BEHIND - 1);
  const growth = Math.min(...recent.slice(1).map((width, at) => width / recent[at]));
  let [width, total] = [levels.at(-1)!, levels.reduce((sum, one) => sum + one, 0)];
  // The levels after the widest one are left out.
  for (let ahead = 1; growth > 1 && ahead <= LEVELS_AHEAD; ahead++) {
    width *= growth ** (1 - ahead / LEVELS_AHEAD);
    total += width;
  }
  return Math.max(1, total / distinct);
}

/** A stored state takes at least this much memory. */
const STATE_BYTES_MIN = 16;

/** A search of sets may always end, because it may give way to a faster method. */
export function mayEnd(progress: Progress, memoryBytesMax: number): boolean {
  if (progress.countsSets) return true;
  const factor = growthLeft(progress) / EXCESS_MAX;
  const bytes = factor * progress.distinct * STATE_BYTES_MIN;
  return factor * progress.seconds <= SECONDS_MAX && bytes <= memoryBytesMax;
}
