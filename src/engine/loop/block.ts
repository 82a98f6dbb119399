/**
 * Stage 1 of the loop: decodes a block of stored states into packed words, and computes their signatures.
 * Part ids are unpacked only on request, because the later stages mostly work on the words.
 */

import type { StateTable } from "../state-table.ts";
import type { Canonicalizer } from "../symmetry/canonicalizer.ts";
import { BLOCK_SIZE, fixedWords, type OpenBatch } from "./batch.ts";

/**
 * The signature cache has 2^SIGNED_BITS slots. It maps a packed word of a state to the summed signatures of the parts
 * in that word. A hit avoids one processor cache miss per part.
 */
const SIGNED_BITS = 13;

/** A cache slot holds the word's position in the state + 1, then the word itself, then the sums from this offset on. */
const SLOT_SUMS = 2;

export interface DecodedBlock {
  /** Returns the part ids of the block's states, one state after another. Only the ids in `slots` are valid. */
  readonly idsIn: (slots: readonly number[]) => Int32Array;
  /** Returns all part ids of state `n` of the block. The next call reuses the array. */
  readonly idsOf: (n: number) => Int32Array;
  /** For each state in the block: the symmetry signature of each scalarset member. */
  readonly sums: Int32Array;
  /** Loads `size` parents of the batch, from index `first` on. */
  readonly load: (first: number, size: number) => void;
  /** Clears the cache of signatures. Call it when the bit layout of states has changed. */
  readonly forget: () => void;
}

export function createBlock(
  batch: OpenBatch,
  table: StateTable,
  canonicalizer: Canonicalizer,
  arena: Int32Array,
): DecodedBlock {
  const slotCount = batch.wordOf.length;
  const { nameCount, namelessUpTo } = canonicalizer;
  const slotWords = SLOT_SUMS + nameCount;
  const own = {
    rootPairs: table.roots.pairs,
    innerPairs: table.inner.pairs,
    ids: fixedWords(BLOCK_SIZE * slotCount),
    /** By slot: 1 if `ids` holds its parts for this block. */
    isUnpacked: fixedWords(slotCount),
    /** The part ids of state `loaded.single`. */
    singleIds: fixedWords(slotCount),
    sums: fixedWords(BLOCK_SIZE * nameCount),
    signed: fixedWords(nameCount === 0 ? 0 : slotWords << SIGNED_BITS),
  };
  const loaded = { first: 0, size: 0, single: -1 };

  function decode(first: number, end: number): void {
    const { parents, parentValues } = batch;
    const { rootPairs, innerPairs } = own;
    const { wordCount, valueCount, rootLeft, rootRight, left, right } = table;
    for (let slot = first; slot < end; slot++) {
      const state = parents[slot];
      parentValues[slot * valueCount + rootLeft] = rootPairs[2 * state];
      parentValues[slot * valueCount + rootRight] = rootPairs[2 * state + 1];
    }
    const last = end * valueCount;
    for (let pair = left.length - 1; pair >= 0; pair--) {
      const place = wordCount + pair;
      const l = left[pair];
      const r = right[pair];
      for (let base = first * valueCount; base < last; base += valueCount) {
        const id = parentValues[base + place];
        parentValues[base + l] = innerPairs[2 * id];
        parentValues[base + r] = innerPairs[2 * id + 1];
      }
    }
  }

  function idsIn(slots: readonly number[]): Int32Array {
    const { parentValues, wordOf, shiftOf, maskOf } = batch;
    const { ids, isUnpacked } = own;
    const { valueCount } = table;
    const end = loaded.size * slotCount;
    for (const at of slots) {
      if (isUnpacked[at] === 1) continue;
      isUnpacked[at] = 1;
      const shift = shiftOf[at];
      const mask = maskOf[at];
      let word = loaded.first * valueCount + wordOf[at];
      for (let to = at; to < end; to += slotCount, word += valueCount)
        ids[to] = (parentValues[word] >> shift) & mask;
    }
    return ids;
  }

  function idsOf(n: number): Int32Array {
    const { parentValues, wordOf, shiftOf, maskOf } = batch;
    const { singleIds } = own;
    if (loaded.single === n) return singleIds;
    loaded.single = n;
    const base = (loaded.first + n) * table.valueCount;
    for (let at = 0; at < slotCount; at++)
      singleIds[at] = (parentValues[base + wordOf[at]] >> shiftOf[at]) & maskOf[at];
    return singleIds;
  }

  function sign(first: number, size: number): void {
    const { parentValues } = batch;
    const { sums, signed } = own;
    const { wordCount, valueCount } = table;
    const end = size * nameCount;
    for (let name = 0; name < end; name++) sums[name] = 0;
    for (let word = 0; word < wordCount; word++) {
      const salt = Math.imul(word, 0x85ebca6b);
      for (
        let base = 0, from = first * valueCount + word;
        base < end;
        base += nameCount, from += valueCount
      ) {
        const bits = parentValues[from];
        const slot = (Math.imul(bits ^ (bits >>> 15) ^ salt, 0x9e3779b1) >>> (32 - SIGNED_BITS)) * slotWords;
        if (signed[slot] !== word + 1 || signed[slot + 1] !== bits) signWord(slot, word, bits);
        for (let name = 0; name < nameCount; name++)
          sums[base + name] = (sums[base + name] + signed[slot + SLOT_SUMS + name]) | 0;
      }
    }
  }

  /** Fills a cache slot with the signature sums of the parts in one word of a state. */
  function signWord(slot: number, word: number, bits: number): void {
    const { shiftOf, maskOf } = batch;
    const { signed } = own;
    const { byWord, wordStart } = table;
    for (let n = 0; n < slotWords; n++) signed[slot + n] = 0;
    for (let n = wordStart[word], end = wordStart[word + 1]; n < end; n++) {
      const at = byWord[n];
      const part = (bits >> shiftOf[at]) & maskOf[at];
      if (part <= namelessUpTo[at]) continue;
      const row = canonicalizer.signaturesAt(at, part);
      for (let name = 0; name < nameCount; name++) signed[slot + SLOT_SUMS + name] += arena[row + name];
    }
    signed[slot] = word + 1;
    signed[slot + 1] = bits;
  }

  return {
    idsIn,
    idsOf,
    sums: own.sums,
    load(first, size): void {
      decode(first, first + size);
      loaded.first = first;
      loaded.size = size;
      loaded.single = -1;
      own.isUnpacked.fill(0);
      if (nameCount > 0) sign(first, size);
    },
    forget(): void {
      own.signed.fill(0);
    },
  };
}
