/** Caches the content hashes of parts. Unlike a part id, a content hash is the same in every process. */
import type { PartStore } from "./part-store.ts";

export class PartHashes {
  readonly #parts: PartStore;
  /** By slot and part id; 0 if the hash is not computed yet. */
  readonly #known: Int32Array[];

  constructor(parts: PartStore, slotCount: number) {
    this.#parts = parts;
    this.#known = Array.from({ length: slotCount }, () => new Int32Array(64));
  }

  of(slot: number, id: number): number {
    let hashes = this.#known[slot];
    if (id >= hashes.length) {
      const larger = new Int32Array(2 ** Math.ceil(Math.log2(id + 2)));
      larger.set(hashes);
      this.#known[slot] = hashes = larger;
    }
    if (hashes[id] === 0) hashes[id] = this.#parts.hashOfPart(slot, id);
    return hashes[id];
  }
}
