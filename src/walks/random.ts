/** Seeded random numbers: a counter that passes through a hash. The same seeds give the same numbers in every thread. */
import { avalanche } from "../engine/parts/words.ts";

const GOLDEN_RATIO = 0x9e3779b9;

/** Returns a number in [0, 1) that depends only on `salt` and `key`. It replaces a table of random draws. */
export function drawnFor(salt: number, key: number): number {
  return (avalanche(salt ^ avalanche(key + GOLDEN_RATIO)) >>> 0) / 2 ** 32;
}

export class Random {
  readonly #salt: number;
  #count = 0;

  constructor(seed: number, stream: number) {
    this.#salt = avalanche(avalanche(seed + GOLDEN_RATIO) + stream);
  }

  /** Returns a number in [0, 1). */
  fraction(): number {
    return drawnFor(this.#salt, this.#count++);
  }

  below(end: number): number {
    return Math.floor(this.fraction() * end);
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)];
  }

  shuffled<T>(items: readonly T[]): T[] {
    const made = [...items];
    for (let at = made.length - 1; at > 0; at--) {
      const other = this.below(at + 1);
      [made[at], made[other]] = [made[other], made[at]];
    }
    return made;
  }

  /** Draws an index with a probability in proportion to its weight. Returns -1 if all weights are 0. */
  index(weights: readonly number[]): number {
    let total = 0;
    for (const weight of weights) total += weight;
    let left = total * this.fraction();
    let drawn = -1;
    for (let at = 0; at < weights.length && left >= 0; at++) {
      if (weights[at] > 0) drawn = at;
      left -= weights[at];
    }
    return drawn;
  }

  /** Returns a salt for `drawnFor`. */
  salt(): number {
    return this.below(2 ** 30);
  }
}

/** Up to this many weights, a scan for each draw is faster than building a tree. */
const SCANNED_MAX = 32;

/** Draws indexes by weight, each at most once. A walk may draw hundreds of disabled choices before an enabled one. */
export class Urn {
  readonly #random: Random;
  readonly #weights: number[];
  /** A binary tree of sums. Node n has the children 2n and 2n + 1, and the second half holds the weights. */
  #sums: number[] | null = null;
  #hasDrawn = false;

  /** The urn overwrites `weights`. */
  constructor(random: Random, weights: number[]) {
    this.#random = random;
    this.#weights = weights;
  }

  /** Like `Random.index`, among the indexes that were not drawn yet. */
  draw(): number {
    // The first draw is often the only one.
    if (this.#hasDrawn && this.#weights.length > SCANNED_MAX) return this.#drawFromTree();
    this.#hasDrawn = true;
    const at = this.#random.index(this.#weights);
    if (at >= 0) this.#weights[at] = 0;
    return at;
  }

  #drawFromTree(): number {
    this.#sums ??= treeOf(this.#weights);
    const sums = this.#sums;
    const firstLeaf = sums.length / 2;
    let left = sums[1] * this.#random.fraction();
    if (sums[1] === 0) return -1;
    let node = 1;
    while (node < firstLeaf) {
      node *= 2;
      if (left >= sums[node] && sums[node + 1] > 0) left -= sums[node++];
    }
    sums[node] = 0;
    // Add the children again. A subtraction would leave rounding errors that outweigh the smallest weights.
    for (let up = node >> 1; up > 0; up >>= 1) sums[up] = sums[2 * up] + sums[2 * up + 1];
    return node - firstLeaf;
  }
}

function treeOf(weights: readonly number[]): number[] {
  const firstLeaf = 2 ** Math.ceil(Math.log2(weights.length));
  const sums = new Array<number>(2 * firstLeaf).fill(0);
  for (let at = 0; at < weights.length; at++) sums[firstLeaf + at] = weights[at];
  for (let node = firstLeaf - 1; node > 0; node--) sums[node] = sums[2 * node] + sums[2 * node + 1];
  return sums;
}
