/**
 * Orders states so that those with a common prefix of slots are neighbours. This is a radix sort from the first slot on,
 * except that the groups stay in the order in which they first occur.
 */
export class Grouping {
  readonly #states: Int32Array;
  readonly #slotCount: number;
  readonly #order: Int32Array;
  /** The ranges of `#order` that are left, each as its start, its end, and the first slot in which it may differ. */
  readonly #ranges: number[] = [];
  /** By part: the size of its group, and later the group's next position. All are 0 between two ranges. */
  readonly #positions: Int32Array;
  /** The distinct parts of the current range. */
  readonly #parts: Int32Array;
  /** A copy of the current range, with each state's part after it. */
  readonly #copy: Int32Array;

  /** `order` has indices of the vectors in `states`, whose numbers are below `partCount`. `run` permutes it. */
  constructor(states: Int32Array, slotCount: number, partCount: number, order: Int32Array) {
    this.#states = states;
    this.#slotCount = slotCount;
    this.#order = order;
    this.#positions = new Int32Array(partCount);
    this.#parts = new Int32Array(partCount);
    this.#copy = new Int32Array(2 * order.length);
  }

  run(): void {
    const ranges = this.#ranges;
    this.#split(0, this.#order.length, 0);
    while (ranges.length > 0) {
      const slot = ranges.pop()!;
      const end = ranges.pop()!;
      this.#split(ranges.pop()!, end, slot);
    }
  }

  #split(start: number, end: number, slot: number): void {
    const states = this.#states;
    const order = this.#order;
    const positions = this.#positions;
    const parts = this.#parts;
    const copy = this.#copy;
    const length = 2 * (end - start);
    for (let at = 0, n = start; at < length; at += 2, n++) {
      copy[at] = order[n];
      copy[at + 1] = states[order[n] * this.#slotCount + slot];
    }
    let groupCount = 0;
    for (let at = 1; at < length; at += 2) if (positions[copy[at]]++ === 0) parts[groupCount++] = copy[at];
    for (let group = 0, first = start; group < groupCount; group++) {
      const size = positions[parts[group]];
      positions[parts[group]] = first;
      // Two states are neighbours in either order.
      if (size > 2 && slot + 1 < this.#slotCount) this.#ranges.push(first, first + size, slot + 1);
      first += size;
    }
    if (groupCount > 1) for (let at = 0; at < length; at += 2) order[positions[copy[at + 1]]++] = copy[at];
    for (let group = 0; group < groupCount; group++) positions[parts[group]] = 0;
  }
}
