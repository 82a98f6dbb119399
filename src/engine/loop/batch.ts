/** The arrays that the stages of the loop hand to each other: states that are expanded together, and their successors. */

/** Successors after which a batch is worked off; a state's successors are never split between batches. */
export const BATCH_SIZE = 384;

/** States that are decoded, and whose entries are looked up, before the first of them is expanded. */
export const BLOCK_SIZE = 32;

/** Successors that a batch has room for at first. A block that has more is expanded again by a loop with more room. */
const FIRST_CAPACITY = 8192;

/** Words of successors that a batch has room for at first, where states are long. */
const FIRST_WORDS = 2 ** 22;

/** The states that are expanded together, by slots, and their successors. */
export interface Batch {
  readonly parentCount: number;
  readonly parents: Int32Array;
  readonly parentValues: Int32Array;
  /** Successors as they are, by words, and the values of their representatives. */
  readonly count: number;
  readonly words: Int32Array;
  readonly values: Int32Array;
  /** The slots that they come from. */
  readonly parentOf: Int32Array;
  /** Of the effects: the action, and whether it is a fault. */
  readonly flags: Int32Array;
  /** The checks that the step concerns, as bits. */
  readonly concerned: Int32Array;
  /** Whether a constraint excludes the successor. */
  readonly outside: Uint8Array;
  /** Ranks of the renamings that give the representatives. */
  readonly ranks: Int32Array;
  /** Ids of the representatives after `lookUp`; -1 for those that are not stored. */
  readonly targets: Int32Array;
  /** Whether the representatives were stored just now. */
  readonly isNew: Uint8Array;
  /** Bounds and budgets that were short of something in a state of the batch, as bits. */
  readonly boundsHit: number;
  /** By action: in how many states it is enabled, and how many successors it gives. */
  readonly enabled: Int32Array;
  readonly generated: Int32Array;
}

/** A batch as the stages of the loop see it. */
export interface OpenBatch extends Batch {
  parentCount: number;
  count: number;
  boundsHit: number;
  /** Successors that there is room for, and that there must be: if these are more, another loop takes the place of this one. */
  readonly capacity: number;
  capacityWanted: number;
  /** The signatures of all names in each successor; see canonicalizer.ts. */
  readonly sums: Int32Array;
  /** The successors whose representatives are looked up: all but those that were stored a short while ago. */
  readonly fresh: Int32Array;
  freshCount: number;
  /** The layout, by location. */
  readonly wordOf: Int32Array;
  readonly shiftOf: Int32Array;
  readonly maskOf: Int32Array;
}

/** All arrays have room for states of any layout, which have a word for each location at most, so they are never replaced. */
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

/**
 * Returns an array whose address V8 can compile into a function. A small array without a buffer of its own stands among the
 * objects, which move.
 */
export function fixedWords(length: number): Int32Array {
  return new Int32Array(new ArrayBuffer(4 * length));
}

export function fixedCopy(from: ArrayLike<number>): Int32Array {
  const made = fixedWords(from.length);
  made.set(from);
  return made;
}
