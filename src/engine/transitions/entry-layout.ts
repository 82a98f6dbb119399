/**
 * How an entry, the effects of a group of instances under one key, stands in shared memory. transitions.ts writes entries, and
 * the loop reads them. Positions are plain numbers, not fields of an object, as V8 would load those at each use in a loop.
 */

// An entry: its group, the number of effects, the bounds that were hit, and for an empty entry what alone makes it so (a
// location plus 1; 0 for more than one, -1 for none); the key; the effects.
export const ENTRY_GROUP = 0;
export const ENTRY_EFFECTS = 1;
export const ENTRY_BOUNDS_HIT = 2;
export const ENTRY_DISABLED_BY = 3;
export const ENTRY_KEY = 4;

// An effect: flags and action; the numbers of changed words and of operations, 16 bits each; the checks that it concerns;
// pairs of a word and the bits to flip in it; pairs of a location and an operation, budgets first and DROP_IGNORED last; and,
// under symmetry, what it adds to the signature of each name.
export const EFFECT_FLAGS = 0;
export const EFFECT_COUNTS = 1;
export const EFFECT_CHECKS = 2;
export const EFFECT_CHANGES = 3;

/** Bits of an effect's flags: the action's ordinal is below them. */
export const ACTION_MASK = 0xffff;
export const FAULT_FLAG = 1 << 16;
/** The instance threw: there is no successor, and the search has found a violation. */
export const ERROR_FLAG = 1 << 17;
/** There is no successor, but the budgets among the operations may be short of it all the same. */
export const REFUSED_FLAG = 1 << 18;
/** The first operation spends of a budget, and no other does. */
export const ONE_BUDGET_FLAG = 1 << 19;

/** In place of an operation: what is ignored leaves the links of this location (see ignored.ts). */
export const DROP_IGNORED = -1;

/** Values of an operation's memo entry: the part it gives, the checks concerned, then signature changes. */
export const OPERATION_RESULT = 0;
export const OPERATION_CHECKS = 1;
export const OPERATION_DELTAS = 2;

/** Adds a word to the hash of a key; `finish` ends it. */
export function mix(hash: number, word: number): number {
  return Math.imul(hash ^ word, 0x9e3779b1) ^ (hash >>> 15);
}

export function finish(hash: number): number {
  let h = hash ^ (hash >>> 16);
  h = Math.imul(h, 0x85ebca6b);
  return h ^ (h >>> 13);
}
