/** Stage 5 of the loop: stores the representatives of a batch, or finds them among the stored states. */
import type { StateTable } from "../state-table.ts";
import { hashPair } from "../store/pair-table.ts";
import { fixedWords, type OpenBatch } from "./batch.ts";

/** The id of a pair that is not stored. */
const MISSING = -1;

export interface SuccessorStore {
  /** Reserves room for all successors of the batch until `store`. Returns false if a table must grow first. */
  readonly reserve: () => boolean;
  /** Stores the representatives in `batch.fresh`. Returns how many are new. */
  readonly store: () => number;
  /** Fills `batch.targets`, with -1 if a constraint excludes the successor. `batch.fresh` must list all successors. */
  readonly lookUp: () => void;
}

export function createStored(batch: OpenBatch, table: StateTable): SuccessorStore {
  const { roots, inner } = table;
  const own = {
    rootPairs: roots.pairs,
    rootIndex: roots.index,
    innerPairs: inner.pairs,
    innerIndex: inner.index,
    /** For each pair to look up: its hash, and the offset of its successor in `values`. */
    hashes: fixedWords(batch.capacity),
    bases: fixedWords(batch.capacity),
    /** Receives prefetched words, so that V8 does not eliminate the loads. */
    readAhead: fixedWords(1),
  };

  function reserve(): boolean {
    const pairCount = batch.freshCount * table.left.length;
    if (!inner.reserve(pairCount)) return false;
    if (roots.reserve(batch.freshCount)) return true;
    inner.settle(pairCount);
    return false;
  }

  function store(): number {
    const { values, fresh, isNew } = batch;
    const { rootPairs, rootIndex, hashes } = own;
    const { valueCount, rootLeft, rootRight } = table;
    const { freshCount } = batch;
    const { mask } = roots;
    for (let n = 0; n < table.left.length; n++) pairWords(n, true);
    hashRoots();
    isNew.fill(0, 0, batch.count);
    let stored = 0;
    for (let f = 0; f < freshCount; f++) {
      const k = fresh[f];
      const a = values[k * valueCount + rootLeft];
      const b = values[k * valueCount + rootRight];
      const found = findPair(rootPairs, rootIndex, mask, a, b, hashes[f]);
      if (found >= 0) continue;
      roots.insertAt(~found, a, b, hashes[f]);
      if (!roots.inserted) continue;
      isNew[k] = 1;
      stored++;
    }
    inner.settle(freshCount * table.left.length);
    roots.settle(freshCount);
    return stored;
  }

  function lookUp(): void {
    const { values, outside, targets } = batch;
    const { hashes } = own;
    const { valueCount, rootLeft, rootRight } = table;
    for (let n = 0; n < table.left.length; n++) pairWords(n, false);
    hashRoots();
    for (let k = 0; k < batch.count; k++) {
      const a = values[k * valueCount + rootLeft];
      const b = values[k * valueCount + rootRight];
      const isLost = outside[k] === 1 || a === MISSING || b === MISSING;
      targets[k] = isLost ? MISSING : roots.find(a, b, hashes[k]);
    }
  }

  /** Finds the id of inner pair `n` for each fresh representative. Inserts missing pairs only if `stores` is true. */
  function pairWords(n: number, stores: boolean): void {
    const { values, parentValues, parentOf, fresh } = batch;
    const { innerPairs, innerIndex, hashes, bases } = own;
    const { valueCount } = table;
    const { mask } = inner;
    const l = table.left[n];
    const r = table.right[n];
    const place = table.wordCount + n;
    let count = 0;
    for (let f = 0, end = batch.freshCount; f < end; f++) {
      const k = fresh[f];
      const at = k * valueCount;
      const from = parentOf[k] * valueCount;
      const a = values[at + l];
      const b = values[at + r];
      // A pair that equals the parent's pair needs no look-up. Branch-free, as the branch would be unpredictable.
      values[at + place] = parentValues[from + place];
      hashes[count] = hashPair(a, b);
      bases[count] = at;
      count += Number(((a ^ parentValues[from + l]) | (b ^ parentValues[from + r])) !== 0);
    }
    readSlots(innerPairs, innerIndex, mask, count);
    for (let w = 0; w < count; w++) {
      const at = bases[w];
      const hash = hashes[w];
      const a = values[at + l];
      const b = values[at + r];
      const found = findPair(innerPairs, innerIndex, mask, a, b, hash);
      if (found >= 0) values[at + place] = found;
      else if (stores) values[at + place] = inner.insertAt(~found, a, b, hash);
      // A packed word is never negative, so MISSING here always means that a child pair was not found.
      else values[at + place] = a === MISSING || b === MISSING ? MISSING : inner.find(a, b, hash);
    }
  }

  function hashRoots(): void {
    const { values, fresh } = batch;
    const { rootPairs, rootIndex, hashes } = own;
    const { valueCount, rootLeft, rootRight } = table;
    const { freshCount } = batch;
    for (let f = 0; f < freshCount; f++) {
      const at = fresh[f] * valueCount;
      hashes[f] = hashPair(values[at + rootLeft], values[at + rootRight]);
    }
    readSlots(rootPairs, rootIndex, roots.mask, freshCount);
  }

  /** Prefetches each hash's first index slot, so cache misses overlap. If the tag matches, prefetches the pair too. */
  function readSlots(pairs: Int32Array, index: Int32Array, mask: number, count: number): void {
    const { hashes, readAhead } = own;
    let ahead = 0;
    for (let n = 0; n < count; n++) ahead ^= index[hashes[n] & mask];
    for (let n = 0; n < count; n++) {
      const hash = hashes[n];
      const slot = index[hash & mask];
      ahead ^= pairs[2 * Math.imul(slot & mask, Number(((slot ^ hash) & ~mask) === 0))];
    }
    readAhead[0] = ahead;
  }

  return { reserve, store, lookUp };
}

/**
 * Fast look-up of a pair. Returns its id, or ~slot to say where PairTable must continue probing with atomics. No
 * atomics are needed here: an index slot is written once, after its pair, and the pair is reached through the slot.
 */
function findPair(
  pairs: Int32Array,
  index: Int32Array,
  mask: number,
  left: number,
  right: number,
  hash: number,
): number {
  for (let at = hash & mask; ; at = (at + 1) & mask) {
    const slot = index[at];
    if (slot === 0) return ~at;
    if (((slot ^ hash) & ~mask) !== 0) continue;
    const id = (slot & mask) - 1;
    return pairs[2 * id] === left && pairs[2 * id + 1] === right ? id : ~at;
  }
}
