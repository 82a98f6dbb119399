/**
 * Hashes stored states by content, so that a sample of states does not depend on which worker stored them. The hash is
 * a sum over all slots, so it does not depend on the bit layout of a state. Partial sums are cached, because nearby
 * states share most of their words and inner pairs.
 */
import type { Engine } from "./engine.ts";
import { PartHashes } from "./parts/part-hashes.ts";
import { avalanche } from "./parts/words.ts";
import type { StateTable } from "./state-table.ts";

const SLOT_BITS = 16;

/** Words per cache entry: (position in the state's tree + 1, value at that position, sum of its slot hashes). */
const SLOT_WORDS = 3;

export class ContentHashes {
  readonly #table: StateTable;
  readonly #parts: PartHashes;
  readonly #cache = new Int32Array(SLOT_WORDS << SLOT_BITS);

  constructor(engine: Engine) {
    this.#table = engine.space.table;
    this.#parts = new PartHashes(engine.parts, engine.model.slotCount);
  }

  /** Returns the hash of a stored state, as an unsigned 32-bit number. */
  of(state: number): number {
    return this.#of(state) >>> 0;
  }

  /** Returns the stored states with ids in [first, end) whose hashes are below `limit`. */
  below(limit: number, first: number, end: number): number[] {
    const found: number[] = [];
    for (let state = first; state < end; state++)
      if (this.#table.has(state) && this.#of(state) >>> 0 < limit) found.push(state);
    return found;
  }

  #of(state: number): number {
    const { rootLeft, rootRight, roots } = this.#table;
    const left = this.#sumOf(rootLeft, roots.pairs[2 * state]);
    return avalanche((left + this.#sumOf(rootRight, roots.pairs[2 * state + 1])) | 0);
  }

  /** Sums the hashes of all slots below one node of a state's tree. The node is a packed word or an inner pair. */
  #sumOf(position: number, value: number): number {
    const cache = this.#cache;
    const slot =
      (Math.imul(value ^ Math.imul(position, 0x85ebca6b), 0x9e3779b1) >>> (32 - SLOT_BITS)) * SLOT_WORDS;
    if (cache[slot] === position + 1 && cache[slot + 1] === value) return cache[slot + 2];
    const pair = position - this.#table.wordCount;
    const sum = pair < 0 ? this.#ofWord(position, value) : this.#ofPair(pair, value);
    cache[slot] = position + 1;
    cache[slot + 1] = value;
    cache[slot + 2] = sum;
    return sum;
  }

  #ofPair(pair: number, id: number): number {
    const { left, right, inner } = this.#table;
    return (
      (this.#sumOf(left[pair], inner.pairs[2 * id]) + this.#sumOf(right[pair], inner.pairs[2 * id + 1])) | 0
    );
  }

  #ofWord(word: number, value: number): number {
    const { byWord, wordStart, shiftOf, maskOf } = this.#table;
    let sum = 0;
    for (let n = wordStart[word]; n < wordStart[word + 1]; n++) {
      const at = byWord[n];
      const hash = this.#parts.of(at, (value >> shiftOf[at]) & maskOf[at]);
      // Mix in the slot's index. Otherwise two slots could swap their values without changing the sum.
      sum = (sum + avalanche(hash ^ Math.imul(at + 1, 0x85ebca6b))) | 0;
    }
    return sum;
  }
}
