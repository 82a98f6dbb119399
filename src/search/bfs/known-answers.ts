/** Looks up cached results of properties for successors. Look-ups are batched, so that CPU cache misses overlap. */

import type { KeySet } from "../../engine/key-set.ts";
import type { Memoized } from "../../engine/properties/check-groups.ts";
import type { StateSpace } from "../../engine/state-space.ts";

export class KnownAnswers {
  /** The number of look-ups that were added. BatchChecks resets it to 0 before it adds the next ones. */
  count = 0;
  readonly #space: StateSpace;
  /** For each look-up: the set to search, the key, and the hash of the key. */
  readonly #sets: KeySet[] = [];
  readonly #keys: Int32Array;
  readonly #hashes: Int32Array;
  readonly #stride: number;

  constructor(space: StateSpace, capacity: number) {
    this.#space = space;
    this.#stride = 2 * space.from.length;
    this.#keys = new Int32Array(capacity * this.#stride);
    this.#hashes = new Int32Array(capacity + 1);
  }

  /** Adds the look-up for successor `k`, or for the step to it. */
  add({ slots, projections, isClosed, known }: Memoized, k: number, isOfStep: boolean): void {
    const { parentValues, parentOf, words, values } = this.#space.batch;
    const { table } = this.#space;
    const { wordCount, valueCount, wordOf, shiftOf, maskOf } = table;
    const keys = this.#keys;
    const first = this.count * this.#stride;
    const { length } = slots;
    const isCanonical = !isOfStep && isClosed;
    const seen = isCanonical ? values : words;
    const base = k * (isCanonical ? valueCount : wordCount);
    for (let n = 0; n < length; n++) {
      const at = slots[n];
      keys[first + n] = projections[n].of((seen[base + wordOf[at]] >> shiftOf[at]) & maskOf[at]);
    }
    for (let n = 0; isOfStep && n < length; n++) {
      const at = slots[n];
      const word = parentValues[parentOf[k] * valueCount + wordOf[at]];
      keys[first + length + n] = projections[n].of((word >> shiftOf[at]) & maskOf[at]);
    }
    this.#sets[this.count] = known;
    this.#hashes[this.count++] = known.hashOf(keys, first);
  }

  readAhead(): void {
    const sets = this.#sets;
    const hashes = this.#hashes;
    let ahead = 0;
    for (let n = 0; n < this.count; n++) ahead ^= sets[n].firstWordAt(hashes[n]);
    // Storing the result keeps V8 from dropping the reads.
    hashes[this.count] = ahead;
  }

  isKnown(n: number): boolean {
    return this.#sets[n].has(this.#keys, n * this.#stride, this.#hashes[n]);
  }

  /** Caches that the checks of look-up `n` hold. */
  confirm(n: number): void {
    this.#sets[n].add(this.#keys, n * this.#stride, this.#hashes[n]);
  }
}
