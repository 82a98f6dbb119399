/**
 * Says from its counts whether a search is large. Each test stays true once it is, and reads only counts that every machine
 * has too. So it does not matter when the progress arrives.
 */
import type { Progress } from "../../search/result.ts";

export type Counts = Pick<Progress, "levels" | "distinct" | "countsSets">;

/** The forecast reads the growth of this many levels. */
const LEVELS_BEHIND = 6;

/** With each level, the logarithm of the growth is expected to fall as it has, and by at least `amount`. It takes at least five levels to end. */
const FALL = { amount: 0.1, share: 0.2 };

/** The first levels say little about the later ones. */
const FORECAST_STATES_MIN = 100_000;

const LARGE = { states: 2_000_000, forecast: 4_000_000, sets: 10_000 };

/** An ordinary search gives way to `--reduce` if it has this many states, or is expected to. */
export const TOO_MANY_STATES = 20_000_000;

export function isLarge({ levels, distinct, countsSets }: Counts): boolean {
  if (countsSets) return distinct >= LARGE.sets;
  return distinct >= LARGE.states || statesAtForecast(levels, LARGE.forecast) !== null;
}

/** Returns the states up to the first level after which the search is expected to reach `statesMin`; null if there is none. */
export function statesAtForecast(levels: readonly number[], statesMin: number): number | null {
  let states = 0;
  for (const [depth, width] of levels.entries()) {
    states += width;
    const recent = levels.slice(Math.max(0, depth - LEVELS_BEHIND), depth + 1);
    if (states >= FORECAST_STATES_MIN && states + statesAhead(recent) >= statesMin) return states;
  }
  return null;
}

/** The levels after the widest one are left out, so the estimate is usually far too low. */
function statesAhead(recent: readonly number[]): number {
  if (recent.length <= LEVELS_BEHIND) return 0;
  const rates = recent.slice(1).map((width, at) => Math.log(width / recent[at]));
  const lowest = Math.min(...rates);
  const falls = rates.slice(1).map((rate, at) => rates[at] - rate);
  const fall = Math.min(Math.max(FALL.amount, ...falls), FALL.share * lowest);
  let [width, total] = [recent.at(-1)!, 0];
  for (let rate = lowest - fall; lowest > 0 && rate > -fall / 2; rate -= fall) {
    width *= Math.exp(rate);
    total += width;
  }
  return total;
}
