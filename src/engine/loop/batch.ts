/** The arrays that the stages of the loop share: a batch of states ("parents") and their successors. */

/** A batch is processed once it has this many successors. One state's successors are never split between batches. */
export const BATCH_SIZE = 384;

/**
 * Number of states whose cached transitions are looked up before the first of them is expanded. It cannot be larger,
 * because a set of these states is a 32-bit mask.
 */
export const BLOCK_SIZE = 32;

/** Initial room for successors. A batch that needs more is expanded again by a new, larger loop. */
const FIRST_CAPACITY = 8192;

/** Limit on the initial room for successors, in words. It matters if states are long. */
const FIRST_WORDS = 2 ** 22;

export interface Batch {
  readonly parentCount: number;
  readonly parents: Int32Array;
  readonly parentValues: Int32Array;
  readonly count: number;
  /** The packed words of each successor. */
  readonly words: Int32Array;
  /** For each successor's representative: its packed words, then the ids of its inner pairs in the state table. */
  readonly values: Int32Array;
  /** By successor: the index of its parent in `parents`. */
  readonly parentOf: Int32Array;
  /** By successor: the flags of its effect, which hold the action and whether it is a fault. */
  readonly flags: Int32Array;
  /** By successor: a bit mask of the properties and constraints that must be evaluated again after its step. */
  readonly concerned: Int32Array;
  /** By successor: 1 if it is fresh and a constraint excludes it. */
  readonly outside: Uint8Array;
  /** By successor: the rank of the permutation that gives its representative. */
  readonly ranks: Int32Array;
  /** By successor, after `lookUp`: the id of its representative; -1 if that is not stored. */
  readonly targets: Int32Array;
  /** By successor, after `store`: 1 if its representative is new. */
  readonly isNew: Uint8Array;
  /** A bit mask of the bounds and budgets that blocked a step in this batch. */
  readonly boundsHit: number;
  /** By action: the number of parents in which it is enabled, and the number of its successors. */
  readonly enabled: Int32Array;
  readonly generated: Int32Array;
}

/** A batch with the fields that only the stages of the loop use. */
export interface OpenBatch extends Batch {
  parentCount: number;
  count: number;
  boundsHit: number;
  /** `capacity`: room for successors. If `capacityWanted` exceeds it, a larger loop is created after the barrier. */
  readonly capacity: number;
  capacityWanted: number;
  /** The signatures of all scalarset members in each successor; see canonicalizer.ts. */
  readonly sums: Int32Array;
  /** Indexes of the successors that need more work, because they were not handled recently. */
  readonly fresh: Int32Array;
  freshCount: number;
  /** The bit layout of a state, by slot. */
  readonly wordOf: Int32Array;
  readonly shiftOf: Int32Array;
  readonly maskOf: Int32Array;
}

/** Allocates a batch for the widest bit layout, one word per slot, so that a new layout needs no new arrays. */
export function createBatch(
  slotCount: number,
  nameCount: number,
  actionCount: number,
  capacityMin: number,
): OpenBatch {
  const wordsMax = slotCount + 2;
  const first = Math.min(FIRST_CAPACITY, Math.floor(FIRST_WORDS / wordsMax));
  const capacity = Math.max(capacityMin, 2 * BATCH_SIZE, first);
  const parentsMax = BATCH_SIZE + BLOCK_SIZE;
  return {
    parentCount: 0,
    count: 0,
    freshCount: 0,
    boundsHit: 0,
    capacity,
    capacityWanted: capacity,
    parents: fixedWords(parentsMax),
    parentValues: fixedWords(parentsMax * 2 * wordsMax),
    words: fixedWords(capacity * wordsMax),
    values: fixedWords(capacity * 2 * wordsMax),
    sums: fixedWords(capacity * nameCount),
    parentOf: fixedWords(capacity),
    flags: fixedWords(capacity),
    concerned: fixedWords(capacity),
    outside: new Uint8Array(capacity),
    ranks: fixedWords(capacity),
    targets: fixedWords(capacity),
    isNew: new Uint8Array(capacity),
    fresh: fixedWords(capacity),
    enabled: fixedWords(actionCount),
    generated: fixedWords(actionCount),
    wordOf: fixedWords(slotCount),
    shiftOf: fixedWords(slotCount),
    maskOf: fixedWords(slotCount),
  };
}

/** Returns an array with its own buffer, so that it never moves and V8 can compile its address in as a constant. */
export function fixedWords(length: number): Int32Array {
  return new Int32Array(new ArrayBuffer(4 * length));
}

export function fixedCopy(from: ArrayLike<number>): Int32Array {
  const made = fixedWords(from.length);
  made.set(from);
  return made;
}
