/** Numbers distinct sequences of words from 0, in the order in which they are added. */
import { equalWords, hashWords, withRoomFor } from "../../engine/parts/words.ts";

export class SequenceSet {
  count = 0;
  /** All sequences, concatenated. Sequence n is from `starts[n]` to `starts[n + 1]`. */
  words: Int32Array = new Int32Array(256);
  starts: Int32Array = new Int32Array(64);
  #hashes: Int32Array = new Int32Array(64);
  /** An open-addressing hash table. Each bucket holds the number of a sequence plus 1, or 0 if it is empty. */
  #buckets = new Int32Array(64);

  /** Returns the number of the first `length` words of `key`. A new sequence is added if `adds`, and else gives -1. */
  numberOf(key: Int32Array, length: number, adds: boolean): number {
    const { words, starts } = this;
    const buckets = this.#buckets;
    const mask = buckets.length - 1;
    const hash = hashWords(key, length);
    for (let at = hash & mask; buckets[at] !== 0; at = (at + 1) & mask) {
      const n = buckets[at] - 1;
      if (this.#hashes[n] !== hash || starts[n + 1] - starts[n] !== length) continue;
      if (equalWords(words, starts[n], key, length)) return n;
    }
    return adds ? this.#add(key, length, hash) : -1;
  }

  #add(key: Int32Array, length: number, hash: number): number {
    const number = this.count++;
    const start = this.starts[number];
    this.words = withRoomFor(this.words, start + length);
    for (let at = 0; at < length; at++) this.words[start + at] = key[at];
    this.starts = withRoomFor(this.starts, number + 1);
    this.starts[number + 1] = start + length;
    this.#hashes = withRoomFor(this.#hashes, number);
    this.#hashes[number] = hash;
    const mustGrow = 2 * this.count > this.#buckets.length;
    if (mustGrow) this.#buckets = new Int32Array(4 * this.#buckets.length);
    for (let n = mustGrow ? 0 : number; n <= number; n++) this.#index(n);
    return number;
  }

  #index(number: number): void {
    const buckets = this.#buckets;
    const mask = buckets.length - 1;
    let at = this.#hashes[number] & mask;
    while (buckets[at] !== 0) at = (at + 1) & mask;
    buckets[at] = number + 1;
  }
}
