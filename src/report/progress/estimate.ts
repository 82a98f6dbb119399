/**
 * Estimates how many states a breadth-first search has left to expand, from the widths of its levels.
 *
 * While levels grow, no estimate is possible. Once levels shrink, most models shrink faster with every level, because
 * only the orderings of the last few steps remain. The logarithm of the ratio of consecutive widths then falls about
 * linearly, and the estimate extrapolates that trend. The result is a range, whose high end assumes that the last ratio
 * stays constant. The range is widened to cover the errors seen on recorded models (bench/README.md).
 *
 * An estimate needs several shrinking levels in a row, no recent mispredicted level, and a total that is not too
 * sensitive to the trend. The estimate is not a bound: a model may have a second peak.
 */

export interface StatesLeft {
  readonly low: number;
  readonly about: number;
  readonly high: number;
}

/** An estimate needs this many consecutive shrinking levels. */
const SHRINKING_MIN = 3;
/** The number of recent ratios to which the trend is fitted. */
const RATIOS = 4;
/** In nearly all recorded models, the true number was between estimate / LESS and estimate * MORE. */
const LESS = 1.6;
const MORE = 1.4;
/** A level is mispredicted if it is wider or narrower than predicted by this factor. */
const SURPRISE = 1.5;
/** Differences of up to this many states are ignored, because small levels vary by chance. */
const SURPRISE_STATES = 20;
/**
 * Tests how much the estimate depends on the trend. The total is computed with a slope of 0, and with a steep slope:
 * twice the measured one, but falling by at least TREND_DOUBT. If the first total is more than DOUBT_MAX times the
 * second, no estimate is given.
 */
const TREND_DOUBT = 0.05;
const DOUBT_MAX = 3;
const LEVELS_AHEAD_MAX = 10_000;

/**
 * Estimates the total number of states in the last known level and all later levels. Returns null if there is no
 * estimate. `levels` has the number of distinct states at each depth so far.
 */
export function statesLeft(levels: readonly number[]): StatesLeft | null {
  for (let at = levels.length - SHRINKING_MIN; at < levels.length; at++) {
    const trend = trendAt(levels, at - 1);
    const foreseen = trend === null ? null : levels[at - 1] * Math.exp(trend.last + trend.slope);
    if (foreseen !== null && isSurprise(levels[at], foreseen)) return null;
  }
  const width = levels.at(-1);
  const trend = trendAt(levels, levels.length - 1);
  if (width === undefined || trend === null) return null;
  const { last, slope } = trend;
  const about = width + following(width, last, slope);
  const steeper = width + following(width, last, Math.min(2 * slope, -TREND_DOUBT));
  const steady = width + following(width, last, 0);
  if (steady > DOUBT_MAX * steeper) return null;
  // The current level's width is known exactly, so the low end is at least that.
  const low = Math.max(width, about / LESS);
  const high = Math.max(steady, about * MORE);
  return { low, about, high };
}

function isSurprise(found: number, foreseen: number): boolean {
  return (
    Math.abs(found - foreseen) > SURPRISE_STATES &&
    (found > foreseen * SURPRISE || found < foreseen / SURPRISE)
  );
}

/**
 * Computes log(width / previous width) for recent levels. Returns the last of these values and their least-squares
 * slope. Returns null unless the levels shrink.
 */
function trendAt(levels: readonly number[], at: number): { last: number; slope: number } | null {
  let shrinking = 0;
  while (at - shrinking > 0 && levels[at - shrinking] < levels[at - shrinking - 1]) shrinking++;
  if (shrinking < SHRINKING_MIN) return null;
  const count = Math.min(shrinking, RATIOS);
  const logs: number[] = [];
  for (let from = at - count; from < at; from++) logs.push(Math.log(levels[from + 1] / levels[from]));
  const [middle, mean] = [(count - 1) / 2, logs.reduce((sum, log) => sum + log, 0) / count];
  let [above, below] = [0, 0];
  logs.forEach((log, x) => {
    above += (x - middle) * (log - mean);
    below += (x - middle) ** 2;
  });
  return { last: logs.at(-1)!, slope: Math.min(0, above / below) };
}

/** Returns the predicted total of all levels after a level of this `width`. */
function following(width: number, last: number, slope: number): number {
  const ratio = Math.exp(last);
  if (slope === 0) return (width * ratio) / (1 - ratio);
  let [sum, level, log] = [0, width, last];
  for (let ahead = 0; level >= 0.5 && ahead < LEVELS_AHEAD_MAX; ahead++) {
    log += slope;
    level *= Math.exp(log);
    sum += level;
  }
  return sum;
}
