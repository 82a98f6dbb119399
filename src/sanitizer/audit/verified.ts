/**
 * The evaluations that are known to be symmetric, in a cache that all workers share. An evaluation is added, in a
 * renamed form, if the audit passed and no renaming read additional slots.
 *
 * A slot has two words: a hash of the function and its input, and a hash of these and the result. No `Atomics` are
 * needed: if two writes mix, the second word matches no result, and the evaluation is audited again.
 */
import { avalanche, hashOfText } from "../../engine/parts/words.ts";

export class Verified {
  readonly #words: Int32Array;

  /** The length of `words` must be a power of two. */
  constructor(words: Int32Array) {
    this.#words = words;
  }

  /** Returns whether the input was verified with this result; null if it is unknown. `input` has 53 bits. */
  agrees(of: number, input: number, result: () => string): boolean | null {
    const { at, key } = this.#placeOf(of, input);
    return this.#words[at] === key ? this.#words[at + 1] === (key ^ hashOfText(result())) : null;
  }

  add(of: number, input: number, result: string): void {
    const { at, key } = this.#placeOf(of, input);
    this.#words[at] = key;
    this.#words[at + 1] = key ^ hashOfText(result);
  }

  #placeOf(of: number, input: number): { readonly at: number; readonly key: number } {
    const ofFunction = avalanche(of + 1);
    const key = (input / 2 ** 21) ^ ofFunction;
    // Many properties have the same input. In one slot, they would evict each other.
    const slot = (input % 2 ** 21) ^ avalanche(ofFunction);
    return { at: (2 * slot) & (this.#words.length - 1), key: key || 1 };
  }
}
