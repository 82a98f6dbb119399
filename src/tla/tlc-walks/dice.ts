/** The random choices of one worker's walks. */
import { drawing, fraction, nextWord } from "../values/chance.ts";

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
    return Math.floor((nextWord(this.#words) / 2 ** 32) * count);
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
