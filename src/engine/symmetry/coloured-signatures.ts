/**
 * A worker's cache of the signatures of parts, which tie breaking needs again and again. A colouring gives each
 * scalarset member the number of its class of tied members. Signatures depend on the colouring, so the key includes it.
 */
import type { PartStore } from "../parts/part-store.ts";

/** The cache is emptied when it holds more than this many numbers. */
const CACHED_MAX = 2 ** 21;

export class ColouredSignatures {
  readonly #parts: PartStore;
  /** By colouring, then by part and slot: the offset of the signatures in `#cached`. */
  readonly #starts = new Map<string, Map<number, number>>();
  readonly #cached: number[] = [];

  constructor(parts: PartStore) {
    this.#parts = parts;
  }

  /** Adds the signatures of all scalarset members in a state to `sums`. */
  add(ids: Int32Array, colours: Int32Array, sums: Int32Array): void {
    const cached = this.#cached;
    if (cached.length > CACHED_MAX) {
      this.#starts.clear();
      cached.length = 0;
    }
    const colouring = colours.join();
    const starts = this.#starts.get(colouring) ?? new Map<number, number>();
    this.#starts.set(colouring, starts);
    for (let slot = 0; slot < ids.length; slot++) {
      const key = ids[slot] * ids.length + slot;
      let start = starts.get(key);
      if (start === undefined) {
        const own = new Int32Array(sums.length);
        this.#parts.signColoured(this.#parts.kindAt[slot], ids[slot], slot, colours, own);
        start = cached.push(...own) - own.length;
        starts.set(key, start);
      }
      for (let name = 0; name < sums.length; name++) sums[name] = (sums[name] + cached[start + name]) | 0;
    }
  }
}
