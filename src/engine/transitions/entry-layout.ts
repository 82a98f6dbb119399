/**
 * The memory layout of a cached transition ("entry"): the effects of a group of action instances under one key.
 * transitions.ts writes entries, and the search loop reads them. The offsets are constants and not fields of an object,
 * because V8 would reload such fields in every iteration.
 */

// Word offsets in an entry. ENTRY_GROUP holds the tag of its group.
// The entry's effects come after its key, and ENTRY_EFFECTS holds their number.
// ENTRY_DISABLED_BY holds 1 + the slot whose value alone disables the group. It holds 0 if there is no such slot, and
// -1 if the group is always disabled.
export const ENTRY_GROUP = 0;
export const ENTRY_EFFECTS = 1;
export const ENTRY_BOUNDS_HIT = 2;
export const ENTRY_DISABLED_BY = 3;
export const ENTRY_KEY = 4;

// Word offsets in an effect. After its flags, an effect holds:
// - at EFFECT_COUNTS, the number of changed words and the number of operations, 16 bits each;
// - at EFFECT_CHECKS, a mask of the properties to recheck;
// - from EFFECT_CHANGES on, one pair (word, bits to flip) for each changed word;
// - then one pair (slot, operation) for each operation, with budgets first and DROP_IGNORED last;
// - then, under symmetry, a signature delta for each scalarset member.
export const EFFECT_FLAGS = 0;
export const EFFECT_COUNTS = 1;
export const EFFECT_CHECKS = 2;
export const EFFECT_CHANGES = 3;

/** The low bits of an effect's flags hold the action's ordinal. The flag bits follow. */
export const ACTION_MASK = 0xffff;
export const FAULT_FLAG = 1 << 16;
/** The action threw: there is no successor, and the search has found a violation. */
export const ERROR_FLAG = 1 << 17;
/** The step is disabled. Its effect is kept only so that the search can tell which budgets are exhausted. */
export const REFUSED_FLAG = 1 << 18;
/** The first operation spends a budget, and no other operation does. */
export const ONE_BUDGET_FLAG = 1 << 19;

/** A pseudo-operation that removes ignored messages from the links affected by the slot; see ignored.ts. */
export const DROP_IGNORED = -1;

/** Offsets in a memoized operation result: the new part id, the mask of properties to recheck, signature deltas. */
export const OPERATION_RESULT = 0;
export const OPERATION_CHECKS = 1;
export const OPERATION_DELTAS = 2;

/** Adds a word to the hash of a key. Call `finish` after the last word. */
export function mix(hash: number, word: number): number {
  return Math.imul(hash ^ word, 0x9e3779b1) ^ (hash >>> 15);
}

export function finish(hash: number): number {
  let h = hash ^ (hash >>> 16);
  h = Math.imul(h, 0x85ebca6b);
  return h ^ (h >>> 13);
}
