/** Estimates from its progress how large a running search becomes at least. The estimate errs on the low side. */
import type { Progress } from "../../search/result.ts";

/** The logarithm of the levels' growth is expected to fall by at least this much with each level. */
const DECLINE_MIN = 0.03;

/** The number of recent levels from which the decline is measured. Pairs of levels smooth a growth that alternates. */
const WINDOW = 2;

/** A search that needs longer is as good as endless for a user who waits for it. */
const SECONDS_MAX = 3600;

/** Returns the final size of the search, divided by its present one. */
export function growthLeft({ countsSets, distinct, queued, levels }: Progress): number {
  if (countsSets) return distinct / Math.max(1, distinct - queued);
  if (levels.length <= 2 * WINDOW) return 1;
  const growthUpTo = (end: number): number => Math.log(levels.at(end)! / levels.at(end - WINDOW)!) / WINDOW;
  const growth = growthUpTo(-1);
  const decline = Math.max(DECLINE_MIN, (growthUpTo(-1 - WINDOW) - growth) / WINDOW);
  // The levels after the widest one are left out.
  let [width, total] = [levels.at(-1)!, levels.reduce((sum, one) => sum + one, 0)];
  for (let next = growth - decline; next > 0; next -= decline) {
    width *= Math.exp(next);
    total += width;
  }
  return Math.max(1, total / distinct);
}

/** A stored state takes at least this much memory. */
const STATE_BYTES_MIN = 16;

/** A search of sets may always end, because it may give way to a faster method. */
export function mayEnd(progress: Progress, memoryBytesMax: number): boolean {
  if (progress.countsSets) return true;
  const factor = growthLeft(progress);
  const bytes = factor * progress.distinct * STATE_BYTES_MIN;
  return factor * progress.seconds <= SECONDS_MAX && bytes <= memoryBytesMax;
}
