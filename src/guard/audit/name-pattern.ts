/**
 * A hash of the input of a run that is the same under all names. The audit chooses and counts runs by it.
 *
 * It sums up how each name occurs in the whole input, so two votes for one node differ from votes for two nodes.
 * Different inputs can still have the same hash. So it decides which runs to audit, and no result is looked up by it.
 */

import type { PartStore } from "../../engine/parts/part-store.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { type Id, isId } from "../../spec/values/ids.ts";

export class NamePattern {
  readonly #parts: PartStore;
  readonly #sums: Int32Array;
  #nameless = 0;

  constructor(parts: PartStore) {
    this.#parts = parts;
    this.#sums = new Int32Array(parts.names.nameCount);
  }

  /** Adds how names occur in a part. `salt`: a hash of the place where the part was found. */
  addPart(kind: number, id: number, slot: number, salt: number): void {
    const nameless = this.#parts.addPattern(kind, id, slot, salt, this.#sums);
    this.#nameless = (this.#nameless + nameless) | 0;
  }

  addNumber(number: number, salt: number): void {
    this.#nameless = (this.#nameless + avalanche(salt ^ number)) | 0;
  }

  /** Adds the ids among the values of parameters. */
  addBound(bound: Readonly<Record<string, unknown>>): void {
    const { names } = this.#parts;
    Object.values(bound).forEach((value, at) => {
      if (!isId(value) || !names.sets.some(({ name }) => name === value.set)) return;
      const name = names.nameOf(value as Id);
      this.#sums[name] = (this.#sums[name] + avalanche(at + 1)) | 0;
    });
  }

  get hash(): number {
    return avalanche(this.#sums.reduce((hash, sum) => (hash + avalanche(sum)) | 0, this.#nameless));
  }
}
