/**
 * Delayed duplicate detection: finds the successors that are in no earlier level. The caller first adds all successors,
 * then removes all known states. States are compared by content, not by hash, so the result is exact. A value that
 * occurs only in known states is never interned.
 *
 * The new states are grouped, so that neighbours differ in few slots. This makes their blocks small and fast to read,
 * which every later level does. Neighbours also share many successors, which the expander then emits only once.
 */

import { equalWords, grown } from "../engine/parts/words.ts";
import { BlockWriter } from "./blocks/block-writer.ts";
import { PartIndex } from "./blocks/part-index.ts";
import { decodeBlock } from "./blocks/state-block.ts";
import { BlockReader } from "./blocks/state-reader.ts";
import { Grouping } from "./grouping.ts";

const BUCKETS_FIRST = 2 ** 10;

/** The number of successors that are looked up together. */
const BATCH_SIZE = 64;

/** The decoded states of a block and their share of the parts take at most about this much memory. */
const BLOCK_BYTES = 2 ** 24;

export class Merge {
  readonly #index = new PartIndex();
  #slotCount = 0;
  /** The state vectors of the distinct successors, concatenated. */
  #states = new Int32Array(1024);
  #count = 0;
  /** An open-addressing hash table. A bucket has two words: the index of a state plus 1 (0 if empty), and its hash. */
  #buckets = new Int32Array(2 * BUCKETS_FIRST);
  /** A Bloom filter of the successors. It fits the processor's cache, and rules out most known states. */
  #filter: Int32Array | null = null;
  #isKnown = new Uint8Array(0);
  /** The successors that are being looked up, and their hashes. */
  #batch: Int32Array[] = [];
  readonly #hashes = new Int32Array(BATCH_SIZE + 1);

  add(bytes: Uint8Array): void {
    if (this.#filter !== null)
      throw new Error("bug in dscheck: Spark delivered successors after known states");
    const block = decodeBlock(bytes);
    const { stateCount, slotCount } = block;
    const reader = new BlockReader(block, this.#index.numbersOf(block, true));
    this.#slotCount = slotCount;
    this.#reserve(this.#count + stateCount);
    if (this.#batch.length === 0)
      this.#batch = Array.from({ length: BATCH_SIZE }, () => new Int32Array(slotCount));
    for (let left = stateCount; left > 0; left -= BATCH_SIZE)
      this.#addBatch(reader, Math.min(left, BATCH_SIZE));
  }

  #addBatch(reader: BlockReader, count: number): void {
    const length = this.#slotCount;
    const states = this.#states;
    const buckets = this.#buckets;
    const batch = this.#batch;
    const hashes = this.#hashes;
    for (let n = 0; n < count; n++) {
      hashes[n] = reader.next();
      batch[n].set(reader.state);
    }
    // Reading ahead lets the cache misses overlap. Storing the result keeps V8 from dropping the reads.
    let ahead = 0;
    for (let n = 0; n < count; n++) {
      const end = buckets[hashes[n] & (buckets.length - 2)] * length;
      ahead ^= states[Math.abs(end - length)] ^ states[Math.abs(end - 1)];
    }
    hashes[BATCH_SIZE] = ahead;
    for (let n = 0; n < count; n++) {
      const bucket = this.#find(batch[n], hashes[n]);
      if (buckets[bucket] !== 0) continue;
      states.set(batch[n], this.#count * length);
      buckets[bucket] = ++this.#count;
      buckets[bucket + 1] = hashes[n];
    }
  }

  #reserve(count: number): void {
    const words = count * this.#slotCount;
    if (words > this.#states.length) this.#states = grown(this.#states, words);
    const old = this.#buckets;
    if (3 * count <= old.length) return;
    const buckets = new Int32Array(2 ** Math.ceil(Math.log2(4 * count)));
    const mask = buckets.length - 2;
    for (let at = 0; at < old.length; at += 2) {
      if (old[at] === 0) continue;
      let bucket = old[at + 1] & mask;
      while (buckets[bucket] !== 0) bucket = (bucket + 2) & mask;
      buckets[bucket] = old[at];
      buckets[bucket + 1] = old[at + 1];
    }
    this.#buckets = buckets;
  }

  /** Returns the offset of the bucket of `state`, or of the empty bucket where it belongs. */
  #find(state: Int32Array, hash: number): number {
    const length = this.#slotCount;
    const buckets = this.#buckets;
    const mask = buckets.length - 2;
    for (let bucket = hash & mask; ; bucket = (bucket + 2) & mask) {
      const other = buckets[bucket] - 1;
      if (other < 0) return bucket;
      if (buckets[bucket + 1] === hash && equalWords(this.#states, other * length, state, length))
        return bucket;
    }
  }

  /** Removes the successors that occur in a block of an earlier level. Call it after the last `add`. */
  remove(bytes: Uint8Array): void {
    const filter = this.#filter ?? this.#endAdding();
    if (this.#count === 0) return;
    const block = decodeBlock(bytes);
    const reader = new BlockReader(block, this.#index.numbersOf(block, false));
    const mask = filter.length - 1;
    for (let left = block.stateCount; left > 0; left--) {
      const hash = reader.next();
      if ((~filter[hash & mask] & filterBits(hash)) !== 0) continue;
      const found = this.#buckets[this.#find(reader.state, hash)];
      if (found > 0) this.#isKnown[found - 1] = 1;
    }
  }

  /** Builds the filter, and returns it. */
  #endAdding(): Int32Array {
    const buckets = this.#buckets;
    const filter = new Int32Array(buckets.length / 16);
    for (let at = 0; at < buckets.length; at += 2)
      if (buckets[at] !== 0) filter[buckets[at + 1] & (filter.length - 1)] |= filterBits(buckets[at + 1]);
    this.#isKnown = new Uint8Array(this.#count);
    this.#filter = filter;
    return filter;
  }

  /** Yields the new states, in blocks of at most `blockStates`. */
  *finish(blockStates: number): Iterable<{ readonly block: Uint8Array; readonly stateCount: number }> {
    const length = this.#slotCount;
    if (this.#count === 0) return;
    const stateBytes = 4 * length + this.#index.byteCount / this.#count;
    const countMax = Math.min(blockStates, Math.ceil(BLOCK_BYTES / stateBytes));
    const writer = new BlockWriter(this.#index, length);
    const order = this.#sortedNew();
    for (let first = 0; first < order.length; first += countMax) {
      const some = order.subarray(first, first + countMax);
      for (let n = 0; n < some.length; n++) writer.add(this.#states, some[n] * length);
      yield { block: writer.finish(), stateCount: some.length };
    }
  }

  /** Returns the indices of the new states, with similar states next to each other. */
  #sortedNew(): Int32Array {
    const order = new Int32Array(this.#count);
    let newCount = 0;
    for (let n = 0; n < order.length; n++) if (this.#isKnown[n] !== 1) order[newCount++] = n;
    const ofNew = order.subarray(0, newCount);
    new Grouping(this.#states, this.#slotCount, this.#index.parts.count, ofNew).run();
    return ofNew;
  }
}

/** Returns the two bits that a state sets in its word of the filter. */
function filterBits(hash: number): number {
  return (1 << (hash >>> 27)) | (1 << ((hash >>> 22) & 31));
}
