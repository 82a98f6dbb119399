/**
 * Part of stage 4 of the loop: renames the scalarset members in packed successors, one slot at a time for many states.
 * It needs a table with a row for each permutation, so Canonicalizer does this work if there are too many.
 */
import type { StateTable } from "../state-table.ts";
import type { CachedPermutation, Canonicalizer } from "../symmetry/canonicalizer.ts";
import type { Transitions } from "../transitions/transitions.ts";
import { fixedWords, type OpenBatch } from "./batch.ts";

/** Limit on the number of permutations times the number of slots. */
const PLACES_MAX = 2 ** 22;

export interface PackedRenaming {
  /** False if there are too many permutations. The caller must then make no request. */
  readonly isPossible: boolean;
  /** Requests the renaming of successor `k` by the permutation of this rank. `write` or `compare` takes the requests. */
  readonly request: (k: number, rank: number) => void;
  /** Writes the renamed successors to `batch.values`. Returns false if an id needs more bits. */
  readonly write: () => boolean;
  /** Makes `differs[k]` nonzero if a requested renaming changes successor `k`. */
  readonly compare: (differs: Int32Array) => void;
  /** Call it after a barrier, once the batch has the new bit layout. Drops all requests. */
  readonly refresh: () => void;
}

export function createPackedRenaming(
  batch: OpenBatch,
  table: StateTable,
  canonicalizer: Canonicalizer,
  transitions: Transitions,
): PackedRenaming {
  const { names, kindAt } = transitions.parts;
  const { namelessUpTo, renamed } = canonicalizer;
  const slotCount = kindAt.length;
  const isPossible = names.order * slotCount <= PLACES_MAX;
  const order = isPossible ? names.order : 0;
  const permutations = new Array<CachedPermutation | null>(order).fill(null);
  const requestsMax = batch.capacity * names.nameCount;
  const own = {
    /** By target slot, then by rank: the slot whose part moves to the target. */
    sources: fixedWords(slotCount * order),
    /** By request: the successor, the rank, and the renamed part of the current slot. */
    successors: fixedWords(requestsMax),
    ranks: fixedWords(requestsMax),
    parts: fixedWords(requestsMax),
    /** By word: the bits that no renaming changes. */
    fixedBits: fixedWords(slotCount + 2),
    count: 0,
  };
  /** The slots that a renaming may change. */
  let moving: number[] = [];
  let described: Int32Array | null = null;

  function refresh(): void {
    own.count = 0;
    if (described === table.wordOf) return;
    described = table.wordOf;
    own.fixedBits.fill(0);
    moving = [];
    const { wordOf, shiftOf, maskOf } = table;
    for (let at = 0; at < slotCount; at++) {
      const { owners } = transitions.model.variables[kindAt[at]];
      // Between two sets of ids, a renaming may move a part into a slot of another width; see `bitsAt`.
      const staysEmpty = maskOf[at] === 0 && owners.every((set) => set === owners[0]);
      const isFixed = maskOf[at] <= namelessUpTo[at] && (owners.length === 0 || staysEmpty);
      if (isFixed) own.fixedBits[wordOf[at]] |= maskOf[at] << shiftOf[at];
      else moving.push(at);
    }
  }

  function learn(rank: number): void {
    const permutation = canonicalizer.withSlots(names.permutationOf(rank));
    permutations[rank] = permutation;
    permutation.slots.forEach((to, at) => {
      own.sources[to * order + rank] = at;
    });
  }

  function request(k: number, rank: number): void {
    if (permutations[rank] === null) learn(rank);
    own.successors[own.count] = k;
    own.ranks[own.count++] = rank;
  }

  /** Fills `parts` with the part that each request puts into slot `to`. */
  function renameInto(to: number, count: number): void {
    const { words, wordOf, shiftOf, maskOf } = batch;
    const { sources, successors, ranks, parts } = own;
    const { wordCount } = table;
    const rankCount = order;
    const row = to * rankCount;
    const known = renamed[kindAt[to]];
    const knownParts = (known.length / rankCount) | 0;
    let missing = 0;
    for (let n = 0; n < count; n++) {
      const source = sources[row + ranks[n]];
      parts[n] =
        (words[Math.imul(successors[n], wordCount) + wordOf[source]] >> shiftOf[source]) & maskOf[source];
    }
    // This loop is short and has no unpredictable branch, so that its cache misses overlap.
    for (let n = 0; n < count; n++) {
      const part = parts[n];
      const under = (part < knownParts ? known[Math.imul(part, rankCount) + ranks[n]] : 0) - 1;
      // If `under` is -1, this gives ~part.
      parts[n] = under ^ (part & (under >> 31));
      missing |= under;
    }
    if (missing < 0) renameMissing(to, count);
  }

  /** Renames each part that `renameInto` has left as ~part. */
  function renameMissing(to: number, count: number): void {
    const { ranks, parts } = own;
    const isNameless = transitions.isBudget[to] === 1;
    for (let n = 0; n < count; n++)
      if (parts[n] < 0)
        parts[n] = isNameless
          ? ~parts[n]
          : canonicalizer.rename(kindAt[to], ~parts[n], permutations[ranks[n]]!);
  }

  function write(): boolean {
    const { words, values, wordOf, shiftOf, maskOf } = batch;
    const { successors, parts, fixedBits, count } = own;
    const { wordCount, valueCount } = table;
    if (count === 0) return true;
    own.count = 0;
    for (let n = 0; n < count; n++) {
      const from = Math.imul(successors[n], wordCount);
      const to = Math.imul(successors[n], valueCount);
      for (let w = 0; w < wordCount; w++) values[to + w] = words[from + w] & fixedBits[w];
    }
    for (const to of moving) {
      renameInto(to, count);
      const word = wordOf[to];
      const shift = shiftOf[to];
      let all = 0;
      for (let n = 0; n < count; n++) {
        all |= parts[n];
        values[Math.imul(successors[n], valueCount) + word] |= parts[n] << shift;
      }
      if (all <= maskOf[to]) continue;
      transitions.noteOverflow(to);
      return false;
    }
    return true;
  }

  function compare(differs: Int32Array): void {
    const { words, wordOf, shiftOf, maskOf } = batch;
    const { successors, parts, count } = own;
    const { wordCount } = table;
    if (count === 0) return;
    own.count = 0;
    for (const to of moving) {
      renameInto(to, count);
      const word = wordOf[to];
      const shift = shiftOf[to];
      const mask = maskOf[to];
      for (let n = 0; n < count; n++) {
        const k = successors[n];
        if (parts[n] !== ((words[Math.imul(k, wordCount) + word] >> shift) & mask)) differs[k] = 1;
      }
    }
  }

  return { isPossible, request, write, compare, refresh };
}
