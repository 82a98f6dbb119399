/** Seeded random numbers: a counter that passes through a hash. The same seeds give the same numbers in every thread. */
import { avalanche } from "../../engine/parts/words.ts";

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
