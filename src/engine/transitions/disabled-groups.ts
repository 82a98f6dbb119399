/**
 * Finds the groups of action instances that a single part of a state disables, so that the search can skip them.
 *
 * Most guards fail at their first read: a server that is not the leader sends no entries. If a group's evaluations read
 * only one part and had no outcome, the group is disabled in every state with that part in that slot. Each worker has
 * its own table, and fills it from the empty cached transitions that it finds.
 */

/** Limit on the length of one slot's array in `#masks`. Part ids that do not fit are not recorded. */
const WORDS_MAX = 2 ** 18;

export class DisabledGroups {
  readonly #width: number;
  /** A mask of the groups that are disabled in every state. The unused bits of the last word are set too. */
  readonly #always: Int32Array;
  /** By slot: for each part, a mask of the groups that it disables. */
  readonly #masks: Int32Array[];
  /** The slots in which some part disables a group. */
  readonly #slots: number[] = [];

  constructor(groupCount: number, slotCount: number) {
    this.#width = Math.ceil(groupCount / 32);
    this.#always = new Int32Array(this.#width);
    for (let group = groupCount; group < 32 * this.#width; group++) this.noteAlways(group);
    this.#masks = Array.from({ length: slotCount }, () => new Int32Array(0));
  }

  /** The only slots that `inAll` reads. */
  get slots(): readonly number[] {
    return this.#slots;
  }

  noteAlways(group: number): void {
    this.#always[group >>> 5] |= 1 << (group & 31);
  }

  note(slot: number, part: number, group: number): void {
    const first = part * this.#width;
    let masks = this.#masks[slot];
    if (first >= masks.length) {
      if (first + this.#width > WORDS_MAX) return;
      if (masks.length === 0) this.#slots.push(slot);
      const larger = new Int32Array(Math.min(WORDS_MAX, Math.max(2 * masks.length, first + this.#width)));
      larger.set(masks);
      this.#masks[slot] = masks = larger;
    }
    masks[first + (group >>> 5)] |= 1 << (group & 31);
  }

  /**
   * For each of the `count` states in `ids`, writes to `found` which of the 32 groups from `32 * word` on are disabled,
   * as bits. Returns the groups that are disabled in all of these states.
   */
  inAll(ids: Int32Array, count: number, word: number, found: Int32Array): number {
    const width = this.#width;
    const slotCount = this.#masks.length;
    for (let n = 0; n < count; n++) found[n] = this.#always[word];
    for (const slot of this.#slots) {
      const masks = this.#masks[slot];
      const known = (masks.length / width) | 0;
      for (let n = 0, at = slot; n < count; n++, at += slotCount)
        if (ids[at] < known) found[n] |= masks[ids[at] * width + word];
    }
    let everywhere = -1;
    for (let n = 0; n < count; n++) everywhere &= found[n];
    return everywhere;
  }
}
