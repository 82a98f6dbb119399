/**
 * The fourth stage of the loop: makes the representative of each successor, and leaves out those that were stored a short
 * while ago: most successors that come again do so soon.
 *
 * Invariant of the table of recent states: the representative of each state in it is stored, or is that of a fresh successor of
 * this batch. So a representative is entered only by a successor that stays fresh, and a batch that is put off empties the table.
 */

import type { StateTable } from "../state-table.ts";
import type { CachedPermutation, Canonicalizer } from "../symmetry/canonicalizer.ts";
import type { Transitions } from "../transitions/transitions.ts";
import { fixedCopy, fixedWords, type OpenBatch } from "./batch.ts";

/** The table of recent states has up to 2^RECENT_BITS slots, and about so many words at most. */
const RECENT_BITS = 13;
const RECENT_WORDS = 2 ** 17;

/** Renamings are kept by rank if they are at most so many words, over all locations. */
const RANKED_PLACES_MAX = 2 ** 22;

/** In place of a rank: two names have the same signature. */
const TIED = -1;

export interface Representatives {
  /**
   * Makes the representatives of all successors; with `skipsRecent`, of those that were not stored a short while ago. Returns
   * false if one does not fit the layout, or if the search must end.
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
  const { nameCount, order: renamingCount } = names;
  const { namelessUpTo, renamed } = canonicalizer;
  const slotCount = kindAt.length;
  const isRanked = renamingCount * slotCount <= RANKED_PLACES_MAX;
  /** By rank: the renaming. */
  const permutations = new Array<CachedPermutation | null>(isRanked ? renamingCount : 0).fill(null);
  const own = {
    /** By name: the name after the last one of its set. */
    setEnd: fixedCopy(names.setOf.map((set) => names.starts[set] + names.sizes[set])),
    /** By rank and location: the location whose part the renaming moves there. */
    sources: fixedWords(permutations.length * slotCount),
    /** The successors that wait for their renaming. */
    waiting: fixedWords(batch.capacity),
    /** By position in the list of fresh successors: where its slot among the recent states begins. One more word takes what was read ahead. */
    places: fixedWords(batch.capacity + 1),
    unpacked: fixedWords(slotCount),
    representative: fixedWords(slotCount),
    /** A slot holds a generation, and the words of the last state whose hash leads there. Only the present generation counts. */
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
  }

  /** Finds the slots of the first `count` fresh successors, and reads them all, so that their cache misses overlap. */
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

  /** Enters a state in its slot. Returns 0 if it was there, else 1: a branch on that could not be predicted. */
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
    const { waiting } = own;
    const { wordCount, valueCount } = table;
    const count = listFresh(skipsRecent);
    let waitingCount = 0;
    for (let f = 0; f < count; f++) {
      const k = fresh[f];
      const rank = rankOf(k * nameCount);
      const base = k * wordCount;
      const to = k * valueCount;
      ranks[k] = rank;
      if (rank === 0) for (let w = 0; w < wordCount; w++) values[to + w] = words[base + w];
      else if (rank !== TIED && isRanked) {
        if (permutations[rank] === null) learn(rank);
        for (let w = 0; w < wordCount; w++) values[to + w] = 0;
        waiting[waitingCount++] = k;
        // To break a tie may take milliseconds, and a batch may have hundreds.
      } else if (pass.isOver() || !canonicalize(k)) return false;
    }
    if (waitingCount > 0)
      for (let to = 0; to < slotCount; to++) if (!renameAll(to, waitingCount)) return false;
    batch.freshCount = skipsRecent && nameCount > 0 ? keepFresh(count) : count;
    return true;
  }

  /** Lists the successors that are not recent as they are, and returns their number. */
  function listFresh(skipsRecent: boolean): number {
    const { words, outside, fresh } = batch;
    const { wordCount } = table;
    const { places } = own;
    const end = batch.count;
    for (let k = 0; k < end; k++) fresh[k] = k;
    if (!skipsRecent) return end;
    findSlots(words, wordCount, end);
    let count = 0;
    for (let k = 0; k < end; k++) {
      fresh[count] = k;
      count += outside[k] === 1 ? 1 : enter(words, Math.imul(k, wordCount), places[k]);
    }
    return count;
  }

  /** Takes those off the list whose representative is recent, and returns how many stay. */
  function keepFresh(count: number): number {
    const { values, ranks, outside, fresh } = batch;
    const { valueCount } = table;
    const { places } = own;
    findSlots(values, valueCount, count);
    let remaining = 0;
    for (let f = 0; f < count; f++) {
      const k = fresh[f];
      fresh[remaining] = k;
      // A successor that is its own representative has entered it just now.
      remaining +=
        ranks[k] === 0 || outside[k] === 1 || !isRenamed(k)
          ? 1
          : enter(values, Math.imul(k, valueCount), places[f]);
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

  /** Returns the rank of the renaming that sorts the names by their signatures, as `NameTable.rank` counts it; or TIED. */
  function rankOf(base: number): number {
    const { sums } = batch;
    const { setEnd } = own;
    let rank = 0;
    for (let name = 0; name < nameCount; name++) {
      const end = setEnd[name];
      const sum = sums[base + name];
      rank = Math.imul(rank, end - name);
      for (let other = name + 1; other < end; other++) {
        const theirs = sums[base + other];
        if (theirs === sum) return TIED;
        rank += Number(theirs < sum);
      }
    }
    return rank;
  }

  function learn(rank: number): void {
    const { sources } = own;
    const permutation = canonicalizer.withSlots(names.permutationOf(rank));
    permutations[rank] = permutation;
    permutation.slots.forEach((to, at) => {
      sources[rank * slotCount + to] = at;
    });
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

  /** Writes the part at one location of each waiting successor's representative; false if one does not fit the layout. */
  function renameAll(to: number, count: number): boolean {
    const { words, values, ranks, wordOf, shiftOf, maskOf } = batch;
    const { waiting, sources } = own;
    const { wordCount, valueCount } = table;
    const kind = kindAt[to];
    const nameless = namelessUpTo[to];
    const word = wordOf[to];
    const shift = shiftOf[to];
    // A larger table may take its place meanwhile; what this one holds stays true.
    const known = renamed[kind];
    const knownParts = (known.length / renamingCount) | 0;
    let all = 0;
    for (let n = 0; n < count; n++) {
      const k = waiting[n];
      const rank = ranks[k];
      const at = sources[Math.imul(rank, slotCount) + to];
      let part = (words[Math.imul(k, wordCount) + wordOf[at]] >> shiftOf[at]) & maskOf[at];
      if (part > nameless) {
        const under = part < knownParts ? known[part * renamingCount + rank] : 0;
        part = under !== 0 ? under - 1 : canonicalizer.rename(kind, part, permutations[rank]!);
      }
      all |= part;
      values[k * valueCount + word] |= part << shift;
    }
    if (all <= maskOf[to]) return true;
    transitions.noteOverflow(to);
    return false;
  }

  return { make, forget };
}
