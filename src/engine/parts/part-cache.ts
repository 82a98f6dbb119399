/**
 * A worker's cache of values derived from parts, keyed by part kind and id. It limits the total size, not the count,
 * because one value can be as large as a million others. When the young generation is full, it replaces the old one. So
 * even a value in constant use is recomputed now and then, which is cheaper than tracking every use.
 */
export class PartCache<T, Key = number> {
  readonly #sizeMax: number;
  #size = 0;
  #young: Map<Key, T>[] = [];
  #old: Map<Key, T>[] = [];

  /** `sizeMax`: the size of one generation, in the unit of the `size` argument of `put`. */
  constructor(sizeMax: number) {
    this.#sizeMax = sizeMax;
  }

  get(kind: number, id: Key): T | undefined {
    // A cached value may be null.
    const young = this.#young[kind]?.get(id);
    return young === undefined ? this.#old[kind]?.get(id) : young;
  }

  put(kind: number, id: Key, made: T, size: number): void {
    this.#young[kind] ??= new Map();
    this.#young[kind].set(id, made);
    this.#size += size;
    if (this.#size < this.#sizeMax) return;
    this.#old = this.#young;
    this.#young = [];
    this.#size = 0;
  }
}
