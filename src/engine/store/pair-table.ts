/**
 * An insert-only table of pairs of words, shared by all workers: pair -> id, and id -> pair.
 *
 * Pairs stand in an append-only array, two words each; an id is a position there. The index is derived
 * data: a slot holds id + 1 in its low bits and bits of the hash above them, is searched by linear probing,
 * and is rebuilt in place at a barrier to grow. After Laarman, van de Pol, Weber, "Boosting multi-core
 * reachability performance with shared hash tables", FMCAD 2010, and "Parallel recursive state
 * compression for free", SPIN 2011. No deletion. Ids below 2^31.
 *
 * Threads: a worker writes a pair at an id that it alone holds, then publishes the id by swapping a slot
 * from 0; a worker that reads the id from the slot sees the pair, because the swap and the load are sequentially
 * consistent. A worker that loses a swap keeps its id for its next insertion. Before a batch of insertions a
 * worker reserves room for them, so that however large the batches of however many workers are, the index has
 * grown before it is full.
 */
import { beginningOf } from "./savepoint.ts";

/** At most this share of the slots is used before the index grows. */
const LOAD_MAX = 0.75;

/** An index of so many slots is cleared in no time. */
const SLOTS_SHRUNK = 2 ** 20;

/** At most this share is promised to batches that are under way meanwhile. */
const RESERVED_MAX = 0.9;

/** A search on disk empties a table at this share of what it could hold. */
const ROOM = 0.9;

/** Pairs whose slots are read together when an index is made anew. */
const INDEXED_TOGETHER = 256;

export function hashPair(left: number, right: number): number {
  let hash = Math.imul(left ^ (left >>> 15), 0x2c1b3c6d) ^ Math.imul(right, 0x9e3779b1);
  hash ^= hash >>> 15;
  hash = Math.imul(hash, 0x85ebca6b);
  hash ^= hash >>> 13;
  hash = Math.imul(hash, 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

/** The header holds: ids handed out, slots in use, insertions that are promised room, and that were refused it. */
const HEADER = { count: 0, slots: 1, reserved: 2, wanted: 3 } as const;

export class PairTable {
  readonly pairs: Int32Array;
  readonly index: Int32Array;
  readonly #header: Int32Array;
  readonly #hashes = new Int32Array(INDEXED_TOGETHER + 1);
  /** Slot count - 1; refreshed after every barrier. */
  mask = 0;
  #next = 0;
  #end = 0;
  /** How many ids a worker takes at once. */
  chunk = 1;
  /** Set when the index should grow: the caller asks for a pause at the end of its batch. */
  wantsGrowth = false;
  /** Whether the last insertion was of a new pair. */
  inserted = false;
  full = false;

  constructor(pairs: Int32Array, index: Int32Array, header: Int32Array) {
    this.pairs = pairs;
    this.index = index;
    this.#header = header;
  }

  /** Serial, before the search: an empty table with `slots` slots (a power of two). */
  reset(slots: number): void {
    this.#header[HEADER.count] = 0;
    this.#header[HEADER.slots] = slots;
    this.#header[HEADER.reserved] = 0;
    this.#header[HEADER.wanted] = 0;
  }

  /** Returns how many pairs a table had when this was its header. */
  static countIn(header: Int32Array): number {
    return header[HEADER.count];
  }

  /** Its pairs: all of it but the index. */
  static storedIn(pairs: Int32Array, header: Int32Array): Int32Array {
    return beginningOf(pairs, 2 * PairTable.countIn(header));
  }

  /** Serial, instead of `reset`: so many pairs stand there already. False when the region has no room for their index. */
  restore(count: number, slots: number): boolean {
    this.reset(slots);
    this.#header[HEADER.count] = count;
    const enough = this.#slotsFor(0);
    if (count > enough * LOAD_MAX) return false;
    this.rebuild(enough);
    return true;
  }

  /** Serial: forgets all pairs. The index keeps its size, or becomes smaller if most of it was not needed. */
  clear(): void {
    const slots = this.slotCount;
    this.index.fill(0, 0, slots);
    if (slots > SLOTS_SHRUNK && this.idCount < slots / 16) this.#header[HEADER.slots] = slots / 4;
    this.#header[HEADER.count] = 0;
    this.#next = this.#end = 0;
  }

  /** How many pairs there is room for, with the larger index that may have to be made. Batches go a little beyond it. */
  get room(): number {
    return ROOM * Math.min(this.pairs.length / 2, this.index.length * LOAD_MAX);
  }

  /** Serial: forgets all but the first pairs. */
  truncate(count: number): void {
    this.#header[HEADER.count] = count;
    this.#next = this.#end = 0;
    this.rebuild(this.slotCount);
  }

  /** After a barrier: takes over what a serial section changed. */
  refresh(): void {
    this.mask = (this.slotCount - 1) | 0;
    this.wantsGrowth = false;
    this.full = false;
  }

  get idCount(): number {
    return this.#header[HEADER.count];
  }

  /** How many slots the index has. */
  get slotCount(): number {
    // There may be 2^31.
    return this.#header[HEADER.slots] >>> 0;
  }

  /** Serial: makes the memory of a search that has ended fit for the next, which expects zeros. */
  wipe(): void {
    this.index.fill(0, 0, this.slotCount);
    this.#header.fill(0);
  }

  /** Before a barrier: gives back ids that were taken and not used, as holes (-1, -1). */
  release(): void {
    for (let id = this.#next; id < this.#end; id++) {
      this.pairs[2 * id] = -1;
      this.pairs[2 * id + 1] = -1;
    }
    this.#next = this.#end = 0;
  }

  /**
   * Promises room for `more` insertions, until `settle`. False when the index must grow first, at a barrier; a
   * region that has no room for a larger index refuses nothing, and is full when it is.
   */
  reserve(more: number): boolean {
    const header = this.#header;
    // Ids are taken by the chunk, of which the last may be used in part.
    const taken = more + this.chunk;
    // Pairs with the same addition of other workers: of two that together ask for too much, one sees both.
    const held = Atomics.add(header, HEADER.reserved, taken) + taken;
    const fits = Atomics.load(header, HEADER.count) + held < this.mask * RESERVED_MAX;
    if (fits || !this.#canGrow()) return true;
    Atomics.sub(header, HEADER.reserved, taken);
    Atomics.add(header, HEADER.wanted, taken);
    return false;
  }

  /** After the insertions that room was reserved for. */
  settle(more: number): void {
    Atomics.sub(this.#header, HEADER.reserved, more + this.chunk);
  }

  #canGrow(): boolean {
    const slots = this.mask + 1;
    return slots < this.index.length && slots * LOAD_MAX < this.pairs.length / 2;
  }

  /** The id of a pair, inserting it if it is new (then `inserted` is true); -1 when the table is full. */
  insert(left: number, right: number, hash: number): number {
    return this.insertAt(hash & this.mask, left, right, hash);
  }

  /** The same for a caller that has seen other tags in all slots from the hash's own up to `first`. */
  insertAt(first: number, left: number, right: number, hash: number): number {
    const { index, pairs, mask } = this;
    const tag = hash & ~mask;
    let at = first;
    let ours = -1;
    for (;;) {
      // A slot is written once, so a plain load gives its word or 0. The swap below tells whether it is still 0.
      let slot = index[at];
      if (slot === 0) {
        if (ours < 0) {
          ours = this.#takeId();
          if (ours < 0) {
            this.inserted = false;
            return -1;
          }
          pairs[2 * ours] = left;
          pairs[2 * ours + 1] = right;
        }
        slot = Atomics.compareExchange(index, at, 0, tag | (ours + 1));
        if (slot === 0) {
          this.#next++;
          this.inserted = true;
          return ours;
        }
      }
      if ((slot & ~mask) === tag) {
        // Pairs with the compareExchange above: the slot's pair has been written.
        const id = (Atomics.load(index, at) & mask) - 1;
        if (pairs[2 * id] === left && pairs[2 * id + 1] === right) {
          this.inserted = false;
          return id;
        }
      }
      at = (at + 1) & mask;
    }
  }

  /** The id of a pair, or -1 if it is not stored. */
  find(left: number, right: number, hash: number): number {
    const { index, pairs, mask } = this;
    const tag = hash & ~mask;
    for (let at = hash & mask; ; at = (at + 1) & mask) {
      const slot = Atomics.load(index, at);
      if (slot === 0) return -1;
      if ((slot & ~mask) === tag) {
        const id = (slot & mask) - 1;
        if (pairs[2 * id] === left && pairs[2 * id + 1] === right) return id;
      }
    }
  }

  #takeId(): number {
    if (this.#next === this.#end) {
      if (this.full) return -1;
      this.#next = Atomics.add(this.#header, HEADER.count, this.chunk);
      this.#end = this.#next + this.chunk;
      if (this.#end * 2 > this.pairs.length || this.#end >= this.mask) {
        // The search has to stop: the caller says so. The ids just taken become holes.
        this.full = true;
        this.#end = Math.min(this.#end, this.pairs.length / 2);
        this.release();
        return -1;
      }
      if (this.#end > (this.mask + 1) * LOAD_MAX) this.wantsGrowth = true;
    }
    return this.#next;
  }

  /** Serial: makes room for `more` further ids, and for those that were refused it. False when the region has no room for a larger index. */
  grow(more: number): boolean {
    const slots = this.#slotsFor(more);
    if (slots > this.slotCount) this.rebuild(slots);
    return this.idCount <= slots * LOAD_MAX;
  }

  /**
   * Serial: as `grow(0)`, but leaves the larger index to the workers: until each of them has cleared its share of
   * it, and after a barrier indexed its share of the pairs, and met again, nothing can be looked up.
   */
  planGrowth(): { readonly fits: boolean; readonly mustReindex: boolean } {
    const slots = this.#slotsFor(0);
    const mustReindex = slots > this.slotCount;
    this.#header[HEADER.slots] = slots;
    return { fits: this.idCount <= slots * LOAD_MAX, mustReindex };
  }

  #slotsFor(more: number): number {
    let slots = this.slotCount;
    const refused = this.#header[HEADER.wanted];
    this.#header[HEADER.wanted] = 0;
    const wanted = Math.min(this.idCount + Math.max(more, refused), this.pairs.length / 2);
    while (wanted > slots * LOAD_MAX && slots < this.index.length) slots *= 2;
    return slots;
  }

  /** Serial: indexes all pairs anew with this many slots. */
  rebuild(slots: number): void {
    this.index.fill(0, 0, Math.max(slots, this.slotCount));
    this.#header[HEADER.slots] = slots;
    this.indexShare(0, 1);
  }

  /** Clears one of `shares` equal parts of the index. */
  clearShare(share: number, shares: number): void {
    const slots = this.slotCount;
    this.index.fill(0, Math.floor((slots * share) / shares), Math.floor((slots * (share + 1)) / shares));
  }

  /** Indexes one of `shares` equal parts of the pairs; the workers may do theirs at the same time. */
  indexShare(share: number, shares: number): void {
    const count = this.idCount;
    const end = Math.floor((count * (share + 1)) / shares);
    for (let id = Math.floor((count * share) / shares); id < end; id += INDEXED_TOGETHER)
      this.#indexSome(id | 0, Math.min(INDEXED_TOGETHER, end - id) | 0, shares === 1);
  }

  #indexSome(first: number, count: number, isAlone: boolean): void {
    const { index, pairs } = this;
    const hashes = this.#hashes;
    const mask = (this.slotCount - 1) | 0;
    for (let n = 0; n < count; n++) hashes[n] = hashPair(pairs[2 * (first + n)], pairs[2 * (first + n) + 1]);
    // Reading all slots first lets their cache misses overlap. The result is kept, or V8 would leave out the reading.
    let ahead = 0;
    for (let n = 0; n < count; n++) ahead ^= index[hashes[n] & mask];
    hashes[INDEXED_TOGETHER] = ahead;
    for (let n = 0; n < count; n++) {
      if (pairs[2 * (first + n)] === -1) continue;
      const slot = (hashes[n] & ~mask) | (first + n + 1);
      let at = hashes[n] & mask;
      // Pairs with the same swap of other workers: a slot is taken once. Pairs are all different, so no comparison.
      while (index[at] !== 0 || (!isAlone && Atomics.compareExchange(index, at, 0, slot) !== 0))
        at = (at + 1) & mask;
      if (isAlone) index[at] = slot;
    }
  }
}
