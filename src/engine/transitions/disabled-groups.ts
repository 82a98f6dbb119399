/**
 * Tells from a single part of a state which groups of instances do nothing there.
 *
 * Most guards fail at the first thing that they look at: a server that does not lead sends no entries, whatever else
 * the state has. If the runs of a group have read a single part and changed nothing, the group does nothing in any
 * state with that part at that location, and the search need not look it up there. Each worker has its own table, and
 * learns it from the entries that it finds empty.
 */

/** Largest number of words for one location. For parts beyond that, all groups are looked up. */
const WORDS_MAX = 2 ** 18;

export class DisabledGroups {
  /** Words of a mask: a bit for each group. */
  readonly #width: number;
  /** The groups that do nothing in any state, and the bits of the last word that stand for no group. */
  readonly #always: Int32Array;
  /** By location: a mask for each part. */
  readonly #masks: Int32Array[];
  /** Locations of which some part disables a group. */
  readonly #slots: number[] = [];

  constructor(groupCount: number, slotCount: number) {
    this.#width = Math.ceil(groupCount / 32);
    this.#always = new Int32Array(this.#width);
    for (let group = groupCount; group < 32 * this.#width; group++) this.noteAlways(group);
    this.#masks = Array.from({ length: slotCount }, () => new Int32Array(0));
  }

  noteAlways(group: number): void {
    this.#always[group >>> 5] |= 1 << (group & 31);
  }

  /** Notes that a group does nothing where a location has this part. */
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
   * Writes for each of `count` states, whose parts stand in `ids` one state after the other, which of the 32 groups from
   * `32 * word` on do nothing there, as bits. Returns those that do nothing in all of the states.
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
