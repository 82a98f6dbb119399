/** The random choices of one worker's walks. */
import { drawing, fraction } from "../values/chance.ts";

/** Doty-Humphrey's sfc32, as in values/chance.ts, but without allocation. */
export class Dice {
  readonly #words: Int32Array;

  constructor(seed: number, worker: number) {
    this.#words = drawing(
      () => `${seed} ${worker}`,
      () => Int32Array.from({ length: 4 }, () => fraction() * 2 ** 32),
    );
  }

  /** Returns an integer in [0, count). */
  below(count: number): number {
    const words = this.#words;
    const word = (words[0] + words[1] + words[3]++) | 0;
    words[0] = words[1] ^ (words[1] >>> 9);
    words[1] = words[2] + (words[2] << 3);
    words[2] = ((words[2] << 21) | (words[2] >>> 11)) + word;
    return Math.floor(((word >>> 0) / 2 ** 32) * count);
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)];
  }
}

/**
 * Returns the strides that visit every position of a ring. TLC's stride is a large random prime, and the remainders of
 * primes are spread evenly over these numbers.
 */
export function stridesFor(length: number): number[] {
  const divisor = (a: number, b: number): number => (b === 0 ? a : divisor(b, a % b));
  return Array.from({ length }, (_, at) => at + 1).filter((stride) => divisor(length, stride) === 1);
}
