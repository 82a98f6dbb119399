/** Looks up cached results of properties for successors. Look-ups are batched, so that CPU cache misses overlap. */

import type { KeySet } from "../../engine/key-set.ts";
import type { GroupCache } from "../../engine/properties/check-groups.ts";
import type { StateSpace } from "../../engine/state-space.ts";
import type { ProjectedParts } from "./projected-parts.ts";

export class KnownAnswers {
  /** The number of look-ups that were added. BatchChecks resets it to 0 before it adds the next ones. */
  count = 0;
  readonly #space: StateSpace;
  readonly #projected: ProjectedParts;
  /** For each look-up: the set to search, the key, and the hash of the key. */
  readonly #sets: KeySet[] = [];
  readonly #keys: Int32Array;
  readonly #hashes: Int32Array;
  readonly #stride: number;

  constructor(space: StateSpace, projected: ProjectedParts, capacity: number) {
    this.#projected = projected;
    this.#space = space;
    this.#stride = 2 * space.from.length;
    this.#keys = new Int32Array(capacity * this.#stride);
    this.#hashes = new Int32Array(capacity + 1);
  }

  /** Fills `sources` with the word, shift, mask and column of each slot. Call it whenever one of these changes. */
  describe({ slots, projections, sources }: GroupCache): void {
    const { wordOf, shiftOf, maskOf } = this.#space.table;
    sources.length = 0;
    for (const [n, at] of slots.entries())
      sources.push(wordOf[at], shiftOf[at], maskOf[at], this.#projected.columnOf(projections[n]));
  }

  /** Writes the projections of the packed state at `base` to `#keys`, from `first` on. Returns their end. */
  #project(sources: readonly number[], words: Int32Array, base: number, first: number): number {
    const { project } = this.#projected;
    const keys = this.#keys;
    let end = first;
    for (let at = 0; at < sources.length; at += 4)
      keys[end++] = project(
        sources[at + 3],
        (words[base + sources[at]] >> sources[at + 1]) & sources[at + 2],
      );
    return end;
  }

  /** Adds the look-up for successor `k`, or for the step to it. */
  add({ sources, isClosed, known }: GroupCache, k: number, isOfStep: boolean): void {
    const { parentValues, parentOf, words, values } = this.#space.batch;
    const { wordCount, valueCount } = this.#space.table;
    const keys = this.#keys;
    const first = this.count * this.#stride;
    const isCanonical = !isOfStep && isClosed;
    const base = k * (isCanonical ? valueCount : wordCount);
    const end = this.#project(sources, isCanonical ? values : words, base, first);
    if (isOfStep) this.#project(sources, parentValues, parentOf[k] * valueCount, end);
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
