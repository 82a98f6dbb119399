/** Estimates from its progress how large a running search becomes. The estimate is usually far too low. */
import type { Progress } from "../../search/result.ts";
import { workOf } from "../../search/work.ts";

/** The growth of the levels is the lowest of this many, and is expected to end within `LEVELS_AHEAD` more. */
const LEVELS_BEHIND = 6;
const LEVELS_AHEAD = 5;

/** In the recorded searches of test/report/progress/profiles.ts, the estimate is at most about this factor too high. */
export const EXCESS_MAX = 2;

/** A search with this much work or time is large, unless it is about to end. So is any search after `always` seconds. */
const LARGE = { work: 15, seconds: 30, shareOfLimit: 0.25, growth: 2, always: 60 };

/** `secondsMax` is the value of `--max-seconds`. */
export function isLarge(progress: Progress, secondsMax: number | null): boolean {
  const { seconds, countsSets, queued, found } = progress;
  if (queued === 0 || found !== undefined) return false;
  const share = LARGE.shareOfLimit * (secondsMax ?? Infinity);
  if (seconds >= Math.min(LARGE.always, 2 * share)) return true;
  const hasWorked = !countsSets && workOf({ ...progress, calls: 0 }) >= LARGE.work;
  return (hasWorked || seconds >= Math.min(LARGE.seconds, share)) && growthLeft(progress) >= LARGE.growth;
}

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

/** Whether an ordinary search may end within this further time, and within the memory limit. */
export function mayEnd(progress: Progress, seconds: number, memoryBytesMax: number): boolean {
  const factor = growthLeft(progress) / EXCESS_MAX;
  const bytes = factor * progress.distinct * STATE_BYTES_MIN;
  return (factor - 1) * progress.seconds <= seconds && bytes <= memoryBytesMax;
}
