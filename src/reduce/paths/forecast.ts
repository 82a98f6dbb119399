/**
 * Estimates the final size of a search of sets. A search ends for two reasons: ever more of its steps lead to known sets, or its
 * sets have ever fewer steps. Its counts so far show the first effect, and only a look ahead shows the second. Each effect has an
 * estimate here, and both are meant to be too low.
 */
import type { Branching } from "./branching.ts";

/** How far a search of sets has come. */
export interface SearchSize {
  readonly stored: number;
  readonly expanded: number;
  /** The level that is being expanded. The initial sets have the level 0. */
  readonly level: number;
}

/** A faster growth stems from the first levels, in which few steps lead to known sets. */
const GROWTH_MAX = 6;

/** In the measured searches of Raft and Zab, the growth fell by less than this whenever the sets doubled. */
const FALL_PER_DOUBLING = 0.2;

/** The sample looks at most this many levels ahead of the search. */
const LEVELS_AHEAD_MAX = 50;

/** See `sampleBranching`. */
type TakeSample = (isEnough: (branching: Branching) => boolean) => Branching | null;

export class Forecast {
  readonly #sample: TakeSample;
  /** The last sample, or null if it has failed. A new one would begin with the same levels. */
  #branching: Branching | null = [];

  constructor(sample: TakeSample) {
    this.#sample = sample;
  }

  /** Returns the lower of the two estimates. The sample ends as soon as its estimate is the higher one. */
  finalSets(size: SearchSize): number {
    const byGrowth = setsByGrowth(size);
    const isEnough = (branching: Branching): boolean =>
      branching.at(-1) === 0 ||
      branching.length > size.level + LEVELS_AHEAD_MAX ||
      (branching.length > size.level && setsByBranching(size, branching) >= byGrowth);
    if (this.#branching !== null && !isEnough(this.#branching)) this.#branching = this.#sample(isEnough);
    return this.#branching === null ? byGrowth : Math.min(byGrowth, setsByBranching(size, this.#branching));
  }
}

function growthOf({ stored, expanded }: SearchSize): number {
  return Math.min(stored / expanded, GROWTH_MAX);
}

/** A search ends when its growth has fallen to 1. The estimate leaves out the last doubling. */
export function setsByGrowth(size: SearchSize): number {
  const doublings = (growthOf(size) - 1) / FALL_PER_DOUBLING;
  return size.stored * 2 ** (doublings - 1);
}

/**
 * Follows the queued sets through the sampled levels. A sample stores few sets, so too many of its results are new. Its
 * branching is therefore scaled to the growth of the search. Returns Infinity if the search is already deeper than the sample.
 */
function setsByBranching(size: SearchSize, branching: Branching): number {
  const { stored, expanded, level } = size;
  if (level >= branching.length) return Number.POSITIVE_INFINITY;
  const newShare = Math.min(1, growthOf(size) / branching[level]);
  let total = stored;
  let levelSize = stored - expanded;
  for (const factor of branching.slice(level + 1)) {
    levelSize *= newShare * factor;
    total += levelSize;
  }
  return total;
}
