/**
 * A hash of an evaluation's input that renaming does not change. The audit chooses and counts evaluations by it.
 *
 * It summarizes how each scalarset member occurs in the whole input, so two votes for one node differ from votes for
 * two nodes. Different inputs can still collide, so no result is ever looked up by this hash.
 */

import type { PartStore } from "../../engine/parts/part-store.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { isId } from "../../spec/values/ids.ts";

export class NamePattern {
  readonly #parts: PartStore;
  /** By scalarset member: a hash of how it occurs in the input. A renaming only permutes these hashes. */
  readonly signatures: Int32Array;
  #nameless = 0;

  constructor(parts: PartStore) {
    this.#parts = parts;
    this.signatures = new Int32Array(parts.names.nameCount);
  }

  /** Adds the occurrences of scalarset members in a value. `salt` is a hash of the variable and field that hold it. */
  addPart(kind: number, id: number, slot: number, salt: number): void {
    const nameless = this.#parts.addPattern(kind, id, slot, salt, this.signatures);
    this.#nameless = (this.#nameless + nameless) | 0;
  }

  addNumber(number: number, salt: number): void {
    this.#nameless = (this.#nameless + avalanche(salt ^ number)) | 0;
  }

  /** Adds the scalarset members among a function's arguments. */
  addBound(bound: Readonly<Record<string, unknown>>): void {
    const { names } = this.#parts;
    const values = Object.values(bound);
    for (let at = 0; at < values.length; at++) {
      const value = values[at];
      if (!isId(value) || !names.sets.some(({ name }) => name === value.set)) continue;
      const name = names.nameOf(value);
      this.signatures[name] = (this.signatures[name] + avalanche(at + 1)) | 0;
    }
  }

  get hash(): number {
    const { signatures } = this;
    let hash = this.#nameless;
    for (let name = 0; name < signatures.length; name++) hash = (hash + avalanche(signatures[name])) | 0;
    return avalanche(hash);
  }
}
