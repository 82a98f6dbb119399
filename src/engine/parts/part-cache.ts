/**
 * A worker's cache of values made from parts, by kind and id. It is bounded by size and not by number: one value may be
 * as large as a million others.
 *
 * It has two generations. When the younger is full, it becomes the older, and the former older one is dropped. So a
 * value that is needed all the time is made again once in a while, which costs less than noting each use.
 */
export class PartCache<T> {
  readonly #sizeMax: number;
  #size = 0;
  #young: Map<number, T>[] = [];
  #old: Map<number, T>[] = [];

  /** `sizeMax`: size of one generation, in the unit that `put` is called with. */
  constructor(sizeMax: number) {
    this.#sizeMax = sizeMax;
  }

  get(kind: number, id: number): T | undefined {
    return this.#young[kind]?.get(id) ?? this.#old[kind]?.get(id);
  }

  put(kind: number, id: number, made: T, size: number): void {
    this.#young[kind] ??= new Map();
    this.#young[kind].set(id, made);
    this.#size += size;
    if (this.#size < this.#sizeMax) return;
    this.#old = this.#young;
    this.#young = [];
    this.#size = 0;
  }
}
