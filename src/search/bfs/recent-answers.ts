/**
 * A worker's first-level cache of property results. Properties are cached in groups. The key consists of the bits of a
 * packed state or step that the group reads, so no state is unpacked. A hit means that all of the group's properties
 * hold.
 */
import type { CheckGroup } from "../../engine/properties/check-groups.ts";
import type { StateSpace } from "../../engine/state-space.ts";

const SLOT_BITS = 12;

/** A cache entry holds a group's tag and up to this many masked words of a packed state. */
const WORDS = 3;
const SLOT_WORDS = 1 + WORDS;

/**
 * A group that ignores some fields of a slot is cached only if it reads at most this many slots. A key contains whole
 * slots, including the ignored fields. With more slots, the same key would rarely occur twice.
 */
const VIEWED_MAX = 3;

export class RecentAnswers {
  readonly #space: StateSpace;
  readonly #slots = new Int32Array(SLOT_WORDS << SLOT_BITS);
  /** The last tag given to a group. `refresh` retags all groups, so entries for an old bit layout never match. */
  #tag = 0;

  constructor(space: StateSpace) {
    this.#space = space;
  }

  /** Computes the bits that each group reads. Called after a barrier. */
  refresh(ofStates: readonly CheckGroup[], ofSteps: readonly CheckGroup[]): void {
    if (this.#tag > 2 ** 30) {
      this.#slots.fill(0);
      this.#tag = 0;
    }
    for (const group of ofStates) group.packed = this.#packed(group, false);
    for (const group of ofSteps) group.packed = this.#packed(group, true);
  }

  /**
   * Returns a new tag and the three (word, mask) pairs that the group reads, or null if the group is not cached. For a
   * step, the first pair refers to the state before the step.
   */
  #packed({ slots, projections }: CheckGroup, isOfSteps: boolean): Int32Array | null {
    if (slots.length > VIEWED_MAX && projections.some(({ positions }) => positions !== null)) return null;
    const masks = this.#space.table.bitsOf(slots);
    if (masks.length > (isOfSteps ? 1 : WORDS)) return null;
    const packed = new Int32Array(1 + 2 * WORDS);
    packed.set([++this.#tag, ...(isOfSteps ? [...masks, ...masks] : masks).flat()]);
    return packed;
  }

  /**
   * Returns whether the cache knows that a group holds for successor `k`, or for the step to it. With `isConfirmed` it
   * stores that answer first.
   */
  holds(packed: Int32Array, k: number, isOfStep: boolean, isConfirmed: boolean): boolean {
    const { words, parentValues, parentOf } = this.#space.batch;
    const { table } = this.#space;
    const slots = this.#slots;
    const base = k * table.wordCount;
    const tag = packed[0];
    const first = isOfStep
      ? parentValues[parentOf[k] * table.valueCount + packed[1]]
      : words[base + packed[1]];
    const a = first & packed[2];
    const b = words[base + packed[3]] & packed[4];
    const c = words[base + packed[5]] & packed[6];
    const mixed =
      Math.imul(a ^ (a >>> 15), 0x85ebca6b) ^ Math.imul(b ^ (b >>> 15), 0xc2b2ae35) ^ c ^ (c >>> 15);
    const at = (Math.imul(mixed + tag, 0x9e3779b1) >>> (32 - SLOT_BITS)) * SLOT_WORDS;
    if (!isConfirmed)
      return slots[at] === tag && slots[at + 1] === a && slots[at + 2] === b && slots[at + 3] === c;
    slots[at] = tag;
    slots[at + 1] = a;
    slots[at + 2] = b;
    slots[at + 3] = c;
    return true;
  }
}
