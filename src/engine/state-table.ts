/**
 * Stores the states of a search exactly, in a few bytes each. A state is a vector of part ids, packed into words. Words
 * are interned in pairs, recursively, until one root pair is left, whose position is the state's id. Similar states
 * share inner pairs (Laarman, van de Pol, Weber, "Parallel recursive state compression for free", SPIN 2011).
 */

import { unpackerOf, type VectorLayout } from "./layout.ts";
import { CONTROL, headerOf, type SharedMemory } from "./store/memory.ts";
import { hashPair, PairTable } from "./store/pair-table.ts";
import type { Transitions } from "./transitions/transitions.ts";

export class StateTable {
  readonly roots: PairTable;
  readonly inner: PairTable;

  // The bit layout as of the last barrier. A state's "values" are its packed words, then the ids of its inner pairs.
  wordCount = 0;
  valueCount = 0;
  wordOf: Int32Array = new Int32Array(0);
  shiftOf: Int32Array = new Int32Array(0);
  maskOf: Int32Array = new Int32Array(0);
  /** All slots sorted by word, and the index in `byWord` at which each word starts. */
  byWord: Int32Array = new Int32Array(0);
  wordStart: Int32Array = new Int32Array(0);
  /** For each bit of a packed state, at 32 * word + bit: the slot that the bit belongs to. */
  slotAt: Int32Array = new Int32Array(0);
  /** Indexes into a state's values: the two children of each inner pair, and the two children of the root pair. */
  left: Int32Array = new Int32Array(0);
  right: Int32Array = new Int32Array(0);
  rootLeft = 0;
  rootRight = 0;

  readonly #memory: SharedMemory;
  readonly #transitions: Transitions;
  #scratch: Int32Array = new Int32Array(0);
  #unpacked = (words: Int32Array): Int32Array => words;

  constructor(memory: SharedMemory, transitions: Transitions) {
    this.#memory = memory;
    this.#transitions = transitions;
    this.roots = new PairTable(memory.roots, memory.rootIndex, headerOf(memory, "roots"));
    this.inner = new PairTable(memory.inner, memory.innerIndex, headerOf(memory, "inner"));
  }

  /** Reloads the bit layout of states and the table sizes after a barrier. */
  refresh(): void {
    const { layout } = this.#transitions;
    if (layout.wordOf !== this.wordOf) this.#layOut(layout);
    this.roots.refresh();
    this.inner.refresh();
    this.roots.chunk = this.inner.chunk = this.#memory.control[CONTROL.chunk];
  }

  #layOut(layout: VectorLayout): void {
    this.wordCount = layout.wordCount;
    this.wordOf = layout.wordOf;
    this.shiftOf = layout.shiftOf;
    this.maskOf = layout.maskOf;
    this.byWord = Int32Array.from(
      [...layout.wordOf.keys()].sort((a, b) => layout.wordOf[a] - layout.wordOf[b]),
    );
    this.wordStart = new Int32Array(layout.wordCount + 1);
    for (const word of layout.wordOf) this.wordStart[word + 1]++;
    for (let word = 0; word < layout.wordCount; word++) this.wordStart[word + 1] += this.wordStart[word];
    const tree = pairing(layout.wordCount);
    this.left = tree.left;
    this.right = tree.right;
    this.rootLeft = tree.rootLeft;
    this.rootRight = tree.rootRight;
    this.valueCount = layout.wordCount + tree.left.length;
    this.#scratch = new Int32Array(this.valueCount);
    this.#unpacked = unpackerOf(layout);
    this.slotAt = new Int32Array(32 * layout.wordCount);
    layout.wordOf.forEach((word, at) => {
      const first = 32 * word + layout.shiftOf[at];
      this.slotAt.fill(at, first, first + 32 - Math.clz32(layout.maskOf[at]));
    });
  }

  /** Returns the bits that slots occupy in a packed state, as pairs (word, mask). */
  bitsOf(slots: Iterable<number>): [number, number][] {
    const { wordOf, shiftOf, maskOf } = this;
    const masks = new Map<number, number>();
    for (const at of slots)
      if (maskOf[at] !== 0) masks.set(wordOf[at], (masks.get(wordOf[at]) ?? 0) | (maskOf[at] << shiftOf[at]));
    return [...masks];
  }

  /** Gives up this worker's reserved ids before a barrier. */
  release(): void {
    this.roots.release();
    this.inner.release();
  }

  /** Whether an id belongs to a state. Some ids are reserved and never used. */
  has(state: number): boolean {
    return this.roots.pairs[2 * state] !== -1;
  }

  /** Writes a stored state's packed words and inner pair ids to `values`, from `base` on. */
  decode(state: number, values: Int32Array, base: number): void {
    const roots = this.roots.pairs;
    const inner = this.inner.pairs;
    values[base + this.rootLeft] = roots[2 * state];
    values[base + this.rootRight] = roots[2 * state + 1];
    for (let n = this.left.length - 1; n >= 0; n--) {
      const id = values[base + this.wordCount + n];
      values[base + this.left[n]] = inner[2 * id];
      values[base + this.right[n]] = inner[2 * id + 1];
    }
  }

  /** Unpacks the words from `base` on into part ids. */
  unpack(words: Int32Array, base: number, ids: Int32Array): void {
    const { wordOf, shiftOf, maskOf } = this;
    for (let at = 0; at < ids.length; at++) ids[at] = (words[base + wordOf[at]] >>> shiftOf[at]) & maskOf[at];
  }

  /** Packs part ids into words from `base` on. Returns false if an id does not fit the layout. */
  pack(ids: Int32Array, words: Int32Array, base: number): boolean {
    const { shiftOf, maskOf, wordCount, byWord, wordStart } = this;
    let n = 0;
    // Build each word in a local variable: updating it in memory, part by part, takes ten times as long.
    for (let word = 0; word < wordCount; word++) {
      let packed = 0;
      for (const end = wordStart[word + 1]; n < end; n++) {
        const at = byWord[n];
        const id = ids[at];
        if (id > maskOf[at]) {
          this.#transitions.noteOverflow(at);
          return false;
        }
        packed |= id << shiftOf[at];
      }
      words[base + word] = packed;
    }
    return true;
  }

  /** Writes the part ids of a stored state to `ids`. */
  load(state: number, ids: Int32Array): void {
    this.decode(state, this.#scratch, 0);
    ids.set(this.#unpacked(this.#scratch));
  }

  /** Stores a representative. Returns its id, or -1 if it does not fit. `roots.inserted` says whether it is new. */
  insert(ids: Int32Array): number {
    return this.#rootOf(ids, true);
  }

  /** Returns the id of a stored representative, or -1. */
  find(ids: Int32Array): number {
    return this.#rootOf(ids, false);
  }

  #rootOf(ids: Int32Array, stores: boolean): number {
    const values = this.#scratch;
    if (!this.pack(ids, values, 0) || !this.#pairInner(values, stores)) return -1;
    return idIn(this.roots, values[this.rootLeft], values[this.rootRight], stores);
  }

  /** Fills in the ids of the inner pairs of packed words. Returns false if a pair is missing or does not fit. */
  #pairInner(values: Int32Array, stores: boolean): boolean {
    for (let n = 0; n < this.left.length; n++) {
      const id = idIn(this.inner, values[this.left[n]], values[this.right[n]], stores);
      if (id < 0) return false;
      values[this.wordCount + n] = id;
    }
    return true;
  }

  /** Returns a function that decodes states from copies of the pair tables, even after the bit layout has changed. */
  reader(states: Int32Array, innerPairs: Int32Array): (state: number, ids: Int32Array) => void {
    return readerOf(this, states, innerPairs);
  }

  /**
   * Builds the indexes for the pairs that were loaded from a checkpoint. Re-encodes the states first if the
   * checkpoint's `layout` differs from the current one. Returns false if they do not fit. Runs in the serial section.
   */
  restore(
    layout: VectorLayout,
    { innerPairs, rootPairs, slots }: { innerPairs: number; rootPairs: number; slots: number },
  ): boolean {
    const { roots, inner } = this;
    if (!this.#isLaidOut(layout) && !this.#rewriteFrom(layout, innerPairs, rootPairs, slots)) return false;
    return roots.restore(rootPairs, slots) && inner.restore(inner.idCount || innerPairs, slots);
  }

  #isLaidOut({ wordCount, wordOf, shiftOf, maskOf }: VectorLayout): boolean {
    const own = [this.wordCount, this.wordOf, this.shiftOf, this.maskOf];
    return [wordCount, wordOf, shiftOf, maskOf].join(";") === own.join(";");
  }

  #rewriteFrom(layout: VectorLayout, innerPairs: number, rootPairs: number, slots: number): boolean {
    const { roots, inner } = this;
    const read = readerOf(layout, roots.pairs.slice(0, 2 * rootPairs), inner.pairs.slice(0, 2 * innerPairs));
    inner.reset(slots);
    inner.refresh();
    return this.rewriteAll(rootPairs, read);
  }

  /**
   * Re-encodes the first `count` states in the current layout, into an empty table of inner pairs. Returns false if they
   * do not fit. Runs in the serial section. The caller rebuilds the root index.
   */
  rewriteAll(count: number, read: (state: number, ids: Int32Array) => void): boolean {
    const ids = new Int32Array(this.wordOf.length);
    const last = new Int32Array(this.valueCount).fill(-1);
    for (let state = 0; state < count; state++) {
      if (!this.has(state)) continue;
      read(state, ids);
      this.#rewrite(state, ids, last);
      if (this.inner.full) return false;
      this.inner.growIfWanted();
    }
    this.inner.release();
    return true;
  }

  /** `last` holds the values of the state that was rewritten before. */
  #rewrite(state: number, ids: Int32Array, last: Int32Array): void {
    const values = this.#scratch;
    if (!this.pack(ids, values, 0)) throw new Error("bug in dscheck: cannot encode a state");
    for (let n = 0; n < this.left.length; n++) {
      const l = this.left[n];
      const r = this.right[n];
      // Consecutive states are mostly siblings, and share most pairs.
      const isSame = values[l] === last[l] && values[r] === last[r];
      values[this.wordCount + n] = isSame
        ? last[this.wordCount + n]
        : idIn(this.inner, values[l], values[r], true);
    }
    last.set(values);
    this.roots.pairs[2 * state] = values[this.rootLeft];
    this.roots.pairs[2 * state + 1] = values[this.rootRight];
  }
}

function idIn(table: PairTable, left: number, right: number, stores: boolean): number {
  const hash = hashPair(left, right);
  return stores ? table.insert(left, right, hash) : table.find(left, right, hash);
}

/** Returns a function that reads a state's part ids from tables that were filled under the given layout. */
export function readerOf(
  layout: VectorLayout,
  states: Int32Array,
  innerPairs: Int32Array,
): (state: number, ids: Int32Array) => void {
  const { wordCount } = layout;
  const unpacked = unpackerOf(layout);
  const { left, right, rootLeft, rootRight } = pairing(wordCount);
  const values = new Int32Array(wordCount + left.length);
  return (state, ids) => {
    values[rootLeft] = states[2 * state];
    values[rootRight] = states[2 * state + 1];
    for (let n = left.length - 1; n >= 0; n--) {
      const id = values[wordCount + n];
      values[left[n]] = innerPairs[2 * id];
      values[right[n]] = innerPairs[2 * id + 1];
    }
    ids.set(unpacked(values));
  };
}

/** Builds the binary tree of pairs over the words of a state. */
function pairing(wordCount: number): Pick<StateTable, "left" | "right" | "rootLeft" | "rootRight"> {
  const left: number[] = [];
  const right: number[] = [];
  let row = Array.from({ length: wordCount }, (_, word) => word);
  while (row.length > 2) {
    const next: number[] = [];
    for (let n = 0; n < row.length; n += 2) {
      if (n + 1 === row.length) {
        next.push(row[n]);
        continue;
      }
      next.push(wordCount + left.length);
      left.push(row[n]);
      right.push(row[n + 1]);
    }
    row = next;
  }
  return { left: Int32Array.from(left), right: Int32Array.from(right), rootLeft: row[0], rootRight: row[1] };
}
