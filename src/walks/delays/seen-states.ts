/** The fingerprints of the stored states, each with the cost of the cheapest known run to it. */

/** The words of an entry. `cost` is stored + 1, so that 0 marks a free entry. The size is a power of two. */
const ENTRY = { low: 0, high: 1, cost: 2, size: 4 } as const;

const ENTRIES_MIN = 1024;

export class SeenStates {
  count = 0;
  #words = new Int32Array(ENTRIES_MIN * ENTRY.size);

  get bytes(): number {
    return this.#words.byteLength;
  }

  /** Records a run to a state. Returns false if an earlier run had no higher cost. */
  add(low: number, high: number, cost: number): boolean {
    const words = this.#words;
    const at = placeOf(words, low, high);
    const isNew = words[at + ENTRY.cost] === 0;
    if (!isNew && words[at + ENTRY.cost] <= cost + 1) return false;
    words[at + ENTRY.low] = low;
    words[at + ENTRY.high] = high;
    words[at + ENTRY.cost] = cost + 1;
    if (isNew && 2 * ++this.count * ENTRY.size > words.length) this.#grow();
    return true;
  }

  #grow(): void {
    const old = this.#words;
    const words = new Int32Array(2 * old.length);
    for (let from = 0; from < old.length; from += ENTRY.size) {
      if (old[from + ENTRY.cost] === 0) continue;
      const at = placeOf(words, old[from + ENTRY.low], old[from + ENTRY.high]);
      for (let n = 0; n < ENTRY.size; n++) words[at + n] = old[from + n];
    }
    this.#words = words;
  }
}

/** Returns the position of a fingerprint's entry, or of the free entry for it. */
function placeOf(words: Int32Array, low: number, high: number): number {
  const mask = words.length - 1;
  let at = Math.imul(low, ENTRY.size) & mask;
  while (words[at + ENTRY.cost] !== 0 && (words[at + ENTRY.low] !== low || words[at + ENTRY.high] !== high))
    at = (at + ENTRY.size) & mask;
  return at;
}
