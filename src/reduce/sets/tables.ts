/**
 * Tables of integers for the reduced search. They are private to one thread, grow as needed, and compare whole keys.
 * Their words are in typed arrays, so the garbage collector does not have to visit millions of entries.
 */

import { assert } from "../../base/assert.ts";
import { avalanche, withRoomFor } from "../../engine/parts/words.ts";

/** The result of a look-up that finds nothing. Stored values must differ from it. */
export const ABSENT = -2;

const SLOTS_FIRST = 1024;
const LOAD_MAX = 0.6;

/** A position in a table is itself stored in a word. */
const POSITION_MAX = 2 ** 31 - 1;

export function hashOfPair(a: number, b: number): number {
  return avalanche(Math.imul(a, 0x9e3779b1) ^ avalanche(b));
}

/** Interns lists of integers: equal lists get the same id. Ids count from 0. */
export class Rows {
  count = 0;
  #words: Int32Array = new Int32Array(SLOTS_FIRST);
  /** By id: the position of the row in `#words`. The next entry is its end. */
  #starts: Int32Array = new Int32Array(SLOTS_FIRST);
  /** Pairs of a hash and 1 + the id of a row. */
  #index = new Int32Array(2 * SLOTS_FIRST);

  lengthOf(row: number): number {
    return this.#starts[row + 1] - this.#starts[row];
  }

  at(row: number, position: number): number {
    return this.#words[this.#starts[row] + position];
  }

  list(row: number): number[] {
    const words: number[] = [];
    for (let at = this.#starts[row]; at < this.#starts[row + 1]; at++) words.push(this.#words[at]);
    return words;
  }

  /** Whether a row whose words are sorted has this word. */
  has(row: number, word: number): boolean {
    let low = this.#starts[row];
    let high = this.#starts[row + 1];
    while (low < high) {
      const middle = (low + high) >>> 1;
      const found = this.#words[middle];
      if (found === word) return true;
      if (found < word) low = middle + 1;
      else high = middle;
    }
    return false;
  }

  /** Returns the id of a list, or ABSENT. */
  find(words: readonly number[]): number {
    const found = this.#index[this.#slotOf(words, hashOfList(words)) + 1];
    return found === 0 ? ABSENT : found - 1;
  }

  intern(words: readonly number[]): number {
    const hash = hashOfList(words);
    const slot = this.#slotOf(words, hash);
    if (this.#index[slot + 1] !== 0) return this.#index[slot + 1] - 1;
    const row = this.count++;
    const start = this.#starts[row];
    assert(start + words.length <= POSITION_MAX, "the rows fit in one table");
    this.#words = withRoomFor(this.#words, start + words.length);
    this.#starts = withRoomFor(this.#starts, row + 1);
    for (let at = 0; at < words.length; at++) this.#words[start + at] = words[at];
    this.#starts[row + 1] = start + words.length;
    this.#index[slot] = hash;
    this.#index[slot + 1] = row + 1;
    if (2 * this.count > LOAD_MAX * this.#index.length) this.#grow();
    return row;
  }

  /** Returns the slot of the index that has the list, or the free slot for it. */
  #slotOf(words: readonly number[], hash: number): number {
    const index = this.#index;
    const mask = index.length - 2;
    for (let slot = (hash << 1) & mask; ; slot = (slot + 2) & mask)
      if (index[slot + 1] === 0 || (index[slot] === hash && this.#equals(index[slot + 1] - 1, words)))
        return slot;
  }

  #equals(row: number, words: readonly number[]): boolean {
    const start = this.#starts[row];
    if (this.#starts[row + 1] - start !== words.length) return false;
    for (let at = 0; at < words.length; at++) if (this.#words[start + at] !== words[at]) return false;
    return true;
  }

  #grow(): void {
    const old = this.#index;
    const index = new Int32Array(2 * old.length);
    const mask = index.length - 2;
    for (let from = 0; from < old.length; from += 2) {
      if (old[from + 1] === 0) continue;
      let slot = (old[from] << 1) & mask;
      while (index[slot + 1] !== 0) slot = (slot + 2) & mask;
      index[slot] = old[from];
      index[slot + 1] = old[from + 1];
    }
    this.#index = index;
  }
}

export function hashOfList(words: readonly number[]): number {
  let hash = words.length;
  for (let at = 0; at < words.length; at++) hash = Math.imul(hash ^ words[at], 0x9e3779b1) ^ (hash >>> 13);
  return avalanche(hash);
}

/** Maps pairs of integers to integers. */
export class PairMap {
  /** Triples of the two keys and of the value minus ABSENT, so that a free slot is 0. */
  #words = new Int32Array(3 * SLOTS_FIRST);
  #mask = SLOTS_FIRST - 1;
  #count = 0;

  /** Returns the value, or ABSENT. */
  get(a: number, b: number): number {
    return this.#words[this.#positionOf(a, b) + 2] + ABSENT;
  }

  /** Returns `value`. */
  set(a: number, b: number, value: number): number {
    const at = this.#positionOf(a, b);
    const words = this.#words;
    assert(value !== ABSENT, "a stored value differs from a free slot");
    if (words[at + 2] === 0) this.#count++;
    words[at] = a;
    words[at + 1] = b;
    words[at + 2] = value - ABSENT;
    if (this.#count > LOAD_MAX * this.#mask) this.#grow();
    return value;
  }

  #positionOf(a: number, b: number): number {
    const words = this.#words;
    for (let slot = hashOfPair(a, b) & this.#mask; ; slot = (slot + 1) & this.#mask) {
      const at = 3 * slot;
      if (words[at + 2] === 0 || (words[at] === a && words[at + 1] === b)) return at;
    }
  }

  #grow(): void {
    const old = this.#words;
    this.#words = new Int32Array(2 * old.length);
    this.#mask = 2 * this.#mask + 1;
    for (let from = 0; from < old.length; from += 3) {
      if (old[from + 2] === 0) continue;
      const at = this.#positionOf(old[from], old[from + 1]);
      for (let n = 0; n < 3; n++) this.#words[at + n] = old[from + n];
    }
  }
}

/** Maps ids, which count from 0, to integers. */
export class IdMap {
  #words: Int32Array = new Int32Array(SLOTS_FIRST);

  /** Returns the value, or ABSENT. */
  get(id: number): number {
    return id < this.#words.length ? this.#words[id] + ABSENT : ABSENT;
  }

  /** Returns `value`. */
  set(id: number, value: number): number {
    this.#words = withRoomFor(this.#words, id);
    this.#words[id] = value - ABSENT;
    return value;
  }
}

/** Maps triples of integers to integers, in a fixed space. A new entry replaces the one that has its slot. */
export class TripleCache {
  readonly #words: Int32Array;

  /** `slotCount` is a power of two. */
  constructor(slotCount: number) {
    assert(Number.isInteger(Math.log2(slotCount)), "the size of a cache is a power of two", slotCount);
    this.#words = new Int32Array(4 * slotCount);
  }

  /** Returns the value, or ABSENT. */
  get(a: number, b: number, c: number): number {
    const words = this.#words;
    const at = this.#positionOf(a, b, c);
    return words[at] === a && words[at + 1] === b && words[at + 2] === c ? words[at + 3] + ABSENT : ABSENT;
  }

  /** Returns `value`. */
  set(a: number, b: number, c: number, value: number): number {
    const words = this.#words;
    const at = this.#positionOf(a, b, c);
    words[at] = a;
    words[at + 1] = b;
    words[at + 2] = c;
    words[at + 3] = value - ABSENT;
    return value;
  }

  #positionOf(a: number, b: number, c: number): number {
    return (hashOfPair(a, Math.imul(b, 0x85ebca6b) + c) << 2) & (this.#words.length - 1);
  }
}

/** Lists of integers that grow at their end. Each list is contiguous, so that a scan is fast. */
export class Lists {
  /** A later `push` may replace this array. */
  words: Int32Array = new Int32Array(SLOTS_FIRST);
  #top = 0;
  /** By list: its start and its length. Its capacity is the next power of two. */
  #places: Int32Array = new Int32Array(SLOTS_FIRST);
  #count = 0;

  /** Returns the id of a new, empty list. */
  add(): number {
    this.#places = withRoomFor(this.#places, 2 * this.#count + 1);
    return this.#count++;
  }

  startOf(list: number): number {
    return this.#places[2 * list];
  }

  lengthOf(list: number): number {
    return this.#places[2 * list + 1];
  }

  push(list: number, word: number): void {
    const length = this.lengthOf(list);
    if ((length & (length - 1)) === 0) this.#move(list, Math.max(1, 2 * length));
    this.words[this.startOf(list) + length] = word;
    this.#places[2 * list + 1]++;
  }

  #move(list: number, capacity: number): void {
    const start = this.startOf(list);
    assert(this.#top + capacity <= POSITION_MAX, "the lists fit in one table");
    this.words = withRoomFor(this.words, this.#top + capacity);
    this.words.copyWithin(this.#top, start, start + this.lengthOf(list));
    this.#places[2 * list] = this.#top;
    this.#top += capacity;
  }
}
