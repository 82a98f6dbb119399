/**
 * A cache that maps two words to a few words, shared by all workers.
 *
 * Open addressing with linear probing. An entry has `stride` words: the first key plus 1, the second key with its bits
 * inverted, and the values. A writer claims an entry by swapping its first word from 0 to BUSY, fills it, and publishes
 * it by storing the key. A reader treats a busy entry as absent and computes the result itself. Any barrier may empty
 * the cache.
 */

const BUSY = -1;

/** `version` counts how often the table was emptied. */
const HEADER = { slots: 0, entries: 1, needsResizing: 2, version: 3 } as const;

function hashKeys(first: number, second: number): number {
  let hash = Math.imul(first, 0x9e3779b1) ^ Math.imul(second, 0x85ebca6b);
  hash ^= hash >>> 15;
  hash = Math.imul(hash, 0x2c1b3c6d);
  return hash ^ (hash >>> 13);
}

export class Memo {
  readonly words: Int32Array;
  readonly stride: number;
  readonly #header: Int32Array;
  mask = 0;

  constructor(words: Int32Array, stride: number, header: Int32Array) {
    this.words = words;
    this.stride = stride;
    this.#header = header;
  }

  /** Empties the table and resizes it to `slots`. Runs in the serial section. */
  reset(slots: number): void {
    this.words.fill(0, 0, Math.max(slots, this.#header[HEADER.slots]) * this.stride);
    this.#header[HEADER.slots] = slots;
    this.#header[HEADER.entries] = 0;
    this.#header[HEADER.version]++;
  }

  /** Changes whenever entries may have been evicted. */
  get version(): number {
    return this.#header[HEADER.version];
  }

  refresh(): void {
    this.mask = this.#header[HEADER.slots] - 1;
  }

  /** Whether the table is so full that the workers should stop at a barrier and call `makeRoom`. */
  get needsResizing(): boolean {
    return this.#header[HEADER.needsResizing] === 1;
  }

  /** Returns the position of the entry's first value, or -1 if there is no entry. */
  find(first: number, second: number): number {
    const { words, stride } = this;
    const { mask } = this;
    const key = first + 1;
    for (let at = hashKeys(first, second) & mask; ; at = (at + 1) & mask) {
      const base = at * stride;
      // Pairs with the store in `put`: the rest of the entry has been written.
      const found = Atomics.load(words, base);
      if (found === 0) return -1;
      if (found === key && words[base + 1] === ~second) return base + 2;
    }
  }

  /**
   * Returns the first value of an entry, or 0 if there is none; for tables in which no value is 0. It needs no
   * `Atomics`: each word is 0 until it is written, so an entry that another worker is writing counts as absent.
   */
  peek(first: number, second: number): number {
    const { words, stride, mask } = this;
    if (~second === 0) return words[this.find(first, second)] ?? 0;
    for (let at = hashKeys(first, second) & mask; ; at = (at + 1) & mask) {
      const base = at * stride;
      const found = words[base];
      if (found === 0) return 0;
      if (found === first + 1 && words[base + 1] === ~second) return words[base + 2];
    }
  }

  /** Caches values for the keys. Does nothing if the table is too full; the next barrier then makes room. */
  put(first: number, second: number, values: ArrayLike<number>): void {
    const { words, stride } = this;
    const header = this.#header;
    const { mask } = this;
    const used = header[HEADER.entries];
    if (used > (mask + 1) * 0.6) {
      header[HEADER.needsResizing] = 1;
      if (used > (mask + 1) * 0.8) return;
    }
    for (let at = hashKeys(first, second) & mask; ; at = (at + 1) & mask) {
      const base = at * stride;
      const found = Atomics.load(words, base);
      if (found === first + 1 && words[base + 1] === ~second) return;
      if (found !== 0) continue;
      if (Atomics.compareExchange(words, base, 0, BUSY) !== 0) {
        at = (at - 1) & mask;
        continue;
      }
      words[base + 1] = ~second;
      for (let n = 0; n < values.length; n++) words[base + 2 + n] = values[n];
      Atomics.store(words, base, first + 1);
      Atomics.add(header, HEADER.entries, 1);
      return;
    }
  }

  /** Grows the table, or empties it if the region has no room for that. Runs in the serial section. */
  makeRoom(): void {
    const { words, stride } = this;
    const header = this.#header;
    header[HEADER.needsResizing] = 0;
    const old = header[HEADER.slots];
    if (header[HEADER.entries] <= old * 0.5) return;
    if (old * 4 * stride > words.length) {
      this.reset(old);
      return;
    }
    const copy = words.slice(0, old * stride);
    this.reset(old * 4);
    this.refresh();
    for (let at = 0; at < old; at++) {
      const base = at * stride;
      if (copy[base] <= 0) continue;
      let to = hashKeys(copy[base] - 1, ~copy[base + 1]) & this.mask;
      while (words[to * stride] !== 0) to = (to + 1) & this.mask;
      for (let n = 0; n < stride; n++) words[to * stride + n] = copy[base + n];
      header[HEADER.entries]++;
    }
  }
}
