/**
 * Stage 4 of the loop: computes the representative of each successor. It skips recent successors, since most
 * duplicates recur soon. The other successors are "fresh".
 *
 * Invariant: each state in the `recent` table was handled since the last barrier, or will be by this batch. Handled
 * means that its representative is stored or, if a constraint excludes it, that its properties are checked.
 * So only fresh successors add their representatives to the table, and deferring a batch empties the table.
 *
 * The stage is one long closure, so that V8 compiles its arrays as constants; see loop.ts.
 */

import type { StateTable } from "../state-table.ts";
import type { Canonicalizer } from "../symmetry/canonicalizer.ts";
import type { Transitions } from "../transitions/transitions.ts";
import { fixedCopy, fixedWords, type OpenBatch } from "./batch.ts";
import { createPackedRenaming } from "./renaming.ts";

/** The table of recent states has at most 2^RECENT_BITS slots, and about RECENT_WORDS words. */
const RECENT_BITS = 13;
const RECENT_WORDS = 2 ** 17;

export interface Representatives {
  /** Fills `fresh`. With `skipsRecent`, it omits the successors that were handled recently. */
  readonly listFresh: (skipsRecent: boolean) => void;
  /**
   * Computes the representatives of the fresh successors. With `skipsRecent`, only those to be stored stay in `fresh`.
   * Returns false if a representative does not fit the bit layout, or if the search must end. Then call `forget`.
   */
  readonly make: (skipsRecent: boolean, pass: { readonly isOver: () => boolean }) => boolean;
  /** Empties the table of recent states. */
  readonly forget: () => void;
}

export function createRepresentatives(
  batch: OpenBatch,
  table: StateTable,
  canonicalizer: Canonicalizer,
  transitions: Transitions,
): Representatives {
  const { names, kindAt } = transitions.parts;
  const { nameCount } = names;
  const slotCount = kindAt.length;
  const renaming = createPackedRenaming(batch, table, canonicalizer, transitions);
  const { request, isPossible: isRanked } = renaming;
  const own = {
    /** By scalarset member: one past the last member of its set. */
    setEnd: fixedCopy(names.setOf.map((set) => names.starts[set] + names.sizes[set])),
    /** By pair of scalarset members: the rank of the permutation that swaps them; 0 until it is needed. */
    swaps: fixedWords(nameCount * nameCount),
    /** By successor: nonzero if sorting by signatures is not enough, so that Canonicalizer must do the work. */
    isHard: fixedWords(batch.capacity),
    /**
     * For each successor in `fresh`: the offset of its slot in `recent`.
     * The last word receives the prefetched data. If that data were not stored, V8 would eliminate the loads.
     */
    places: fixedWords(batch.capacity + 1),
    unpacked: fixedWords(slotCount),
    representative: fixedWords(slotCount),
    /** A hash table of recent states. A slot holds a generation and a state; older generations count as empty. */
    recent: fixedWords(Math.max(RECENT_WORDS, 2 * (slotCount + 3))),
  };
  const slots = { shift: 0, generation: 0, wordCount: 0 };

  function forget(): void {
    const { recent } = own;
    const { wordCount } = table;
    if (slots.wordCount !== wordCount || slots.generation === 2 ** 30) {
      recent.fill(0);
      slots.generation = 0;
      slots.wordCount = wordCount;
      slots.shift = Math.max(32 - RECENT_BITS, Math.clz32(recent.length / (wordCount + 1)) + 1);
    }
    slots.generation++;
    renaming.refresh();
  }

  /** For each of the first `count` fresh successors, finds its slot in `recent` and prefetches that slot. */
  function findSlots(of: Int32Array, stride: number, count: number): void {
    const { fresh } = batch;
    const { recent, places } = own;
    const { wordCount, shift } = slots;
    for (let f = 0; f < count; f++) {
      let hash = 0;
      for (let at = Math.imul(fresh[f], stride), end = at + wordCount; at < end; at++)
        hash = Math.imul(hash ^ (hash >>> 15) ^ of[at], 0x9e3779b1);
      places[f] = Math.imul(hash >>> shift, wordCount + 1);
    }
    let ahead = 0;
    for (let f = 0; f < count; f++) ahead ^= recent[places[f]];
    places[count] = ahead;
  }

  /** Writes a state to its slot in `recent`. Returns 0 if the state was already there, else 1. Branch-free. */
  function enter(of: Int32Array, base: number, slot: number): number {
    const { recent } = own;
    const { wordCount, generation } = slots;
    let difference = recent[slot] ^ generation;
    recent[slot] = generation;
    for (let w = 0; w < wordCount; w++) {
      const word = of[base + w];
      difference |= recent[slot + 1 + w] ^ word;
      recent[slot + 1 + w] = word;
    }
    return (0 - difference) >>> 31;
  }

  function make(skipsRecent: boolean, pass: { readonly isOver: () => boolean }): boolean {
    const { words, values, ranks, fresh } = batch;
    const { isHard } = own;
    const { wordCount, valueCount } = table;
    const count = batch.freshCount;
    if (nameCount > 0) rankAll(count);
    for (let f = 0; f < count; f++) {
      const k = fresh[f];
      const base = k * wordCount;
      const to = k * valueCount;
      if (isHard[k] !== 0) {
        // Poll `isOver` here: breaking a tie can take milliseconds, and a batch can have hundreds.
        if (pass.isOver() || !canonicalize(k)) return false;
      } else if (ranks[k] !== 0) request(k, ranks[k]);
      else for (let w = 0; w < wordCount; w++) values[to + w] = words[base + w];
    }
    if (!renaming.write()) return false;
    if (skipsRecent) batch.freshCount = keepFresh(count);
    return true;
  }

  function listFresh(skipsRecent: boolean): void {
    const { words, fresh } = batch;
    const { wordCount } = table;
    const { places } = own;
    const end = batch.count;
    for (let k = 0; k < end; k++) fresh[k] = k;
    batch.freshCount = end;
    if (!skipsRecent) return;
    findSlots(words, wordCount, end);
    let count = 0;
    for (let k = 0; k < end; k++) {
      fresh[count] = k;
      count += enter(words, Math.imul(k, wordCount), places[k]);
    }
    batch.freshCount = count;
  }

  /** Removes from `fresh` the excluded successors, and those whose representatives are recent. Counts the rest. */
  function keepFresh(count: number): number {
    const { values, ranks, outside, fresh } = batch;
    const { valueCount } = table;
    const { places } = own;
    if (nameCount > 0) findSlots(values, valueCount, count);
    let remaining = 0;
    for (let f = 0; f < count; f++) {
      const k = fresh[f];
      fresh[remaining] = k;
      // Keep a successor that is its own representative: `listFresh` just put it in `recent`, so a hit means nothing.
      if (outside[k] === 0)
        remaining += ranks[k] === 0 || !isRenamed(k) ? 1 : enter(values, Math.imul(k, valueCount), places[f]);
    }
    return remaining;
  }

  function isRenamed(k: number): boolean {
    const { words, values } = batch;
    const { wordCount, valueCount } = table;
    for (let w = 0; w < wordCount; w++)
      if (words[k * wordCount + w] !== values[k * valueCount + w]) return true;
    return false;
  }

  /** Fills `ranks` and `isHard`. If swapping tied members leaves a state unchanged, their order does not matter. */
  function rankAll(count: number): void {
    const { fresh, ranks } = batch;
    const { isHard } = own;
    for (let f = 0; f < count; f++) {
      const k = fresh[f];
      isHard[k] = isRanked ? 0 : 1;
      if (isRanked) ranks[k] = rankOf(k);
    }
    renaming.compare(isHard);
  }

  /**
   * Returns the rank (see `ScalarsetMembers.rank`) of the permutation that sorts members by signature, and keeps the
   * order of tied members, as Canonicalizer does. Requests the swap of each member with the next one that ties with it.
   */
  function rankOf(k: number): number {
    const { sums } = batch;
    const { setEnd } = own;
    const base = k * nameCount;
    let rank = 0;
    for (let name = 0; name < nameCount; name++) {
      const end = setEnd[name];
      const sum = sums[base + name];
      let tied = 0;
      rank = Math.imul(rank, end - name);
      for (let other = end - 1; other > name; other--) {
        const theirs = sums[base + other];
        if (theirs === sum) tied = other;
        rank += Number(theirs < sum);
      }
      if (tied !== 0) request(k, swapOf(name, tied));
    }
    return rank;
  }

  function swapOf(a: number, b: number): number {
    const { swaps } = own;
    swaps[a * nameCount + b] ||= names.swap(a, b).rank;
    return swaps[a * nameCount + b];
  }

  function canonicalize(k: number): boolean {
    const { words, values, sums, ranks, wordOf, shiftOf, maskOf } = batch;
    const { unpacked, representative } = own;
    const base = k * table.wordCount;
    for (let at = 0; at < slotCount; at++)
      unpacked[at] = (words[base + wordOf[at]] >> shiftOf[at]) & maskOf[at];
    ranks[k] = canonicalizer.canonicalize(unpacked, sums, k * nameCount, representative);
    return table.pack(representative, values, k * table.valueCount);
  }

  return { listFresh, make, forget };
}
