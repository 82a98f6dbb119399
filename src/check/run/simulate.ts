/**
 * `--simulate` runs a series of searches that expand only a sample of each level. Each sample is four times as large as
 * the last. So a deep violation that many paths reach is found soon, and a small model is eventually searched in full.
 */
import { EXIT_BOUND, type SearchHooks, type SearchResult } from "../../search/result.ts";
import type { CheckedOptions } from "../options/options.ts";

const WIDTH_MIN = 1_000;
const WIDENING = 4;

interface Searched {
  readonly found: SearchResult;
}

type Search<Found> = (options: CheckedOptions, hooks: SearchHooks) => Promise<Found>;

/**
 * Runs the searches, and returns the first one that finds something or covers the whole model. If time runs out before
 * that, returns the last search that finished.
 */
export async function simulate<Found extends Searched>(
  options: CheckedOptions,
  seed: number,
  hooks: SearchHooks,
  search: Search<Found>,
): Promise<Found> {
  const { secondsMax } = options.search;
  const { onProgress } = hooks;
  const started = performance.now();
  const secondsSoFar = (): number => (performance.now() - started) / 1000;
  let last: Found | null = null;
  for (let width = WIDTH_MIN; ; width *= WIDENING) {
    const before = last === null ? 0 : secondsSoFar();
    const round: Found = await search(
      {
        ...options,
        search: {
          ...options.search,
          secondsMax: secondsMax === null ? null : secondsMax - before,
          sample: { width, seed },
        },
      },
      {
        ...hooks,
        ...(onProgress && { onProgress: (now) => onProgress({ ...now, seconds: before + now.seconds }) }),
      },
    );
    const { stopped, violations, bounds } = round.found;
    const isTimeUp = secondsMax !== null && secondsSoFar() >= secondsMax;
    if (stopped?.by === "sample" && !isTimeUp && !bounds.some(({ name }) => name === EXIT_BOUND)) {
      last = round;
      continue;
    }
    // A search that ran out of time has covered less than the previous one.
    const best = stopped?.by === "seconds" && violations.length === 0 ? (last ?? round) : round;
    return { ...best, found: { ...best.found, seconds: secondsSoFar() } };
  }
}
