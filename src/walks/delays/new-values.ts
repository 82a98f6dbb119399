/**
 * Makes a search prefer the states in which a variable has a new value, or two variables have a new pair of
 * values. Most states only combine known pairs in a further way.
 */
import { avalanche } from "../../engine/parts/words.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import { Fingerprint } from "./fingerprint.ts";

/** The further cost of a state that has only a new pair, and of one that has none. */
const COST = { newValue: 0, newPair: 6, known: 12 } as const;

/**
 * A slot forms pairs only with this many of the slots before it, so that a model with many slots stays fast.
 */
const PARTNERS_MAX = 16;

/** The bits of the table of values and pairs. A collision only makes a state seem known. */
const BITS = 2 ** 24;

export class NewValues {
  readonly #slots: readonly number[];
  readonly #fingerprint: Fingerprint;
  readonly #hashes: Int32Array;
  readonly #seen = new Int32Array(BITS / 32);

  constructor({ engine: { model, parts } }: ModelSystem) {
    const variables = model.variables.filter(({ network, role }) => network === null && role !== "budget");
    this.#slots = variables.flatMap(({ slots }) => slots);
    this.#fingerprint = new Fingerprint(parts);
    this.#hashes = new Int32Array(this.#slots.length);
  }

  /** Returns the further cost of a state, and notes its values and pairs. Symmetric values count as equal. */
  costOf(state: Ids): number {
    const fingerprint = this.#fingerprint;
    const hashes = this.#hashes;
    let cost: number = COST.known;
    for (let at = 0; at < hashes.length; at++) {
      fingerprint.begin();
      fingerprint.addPart(this.#slots[at], state[this.#slots[at]]);
      fingerprint.end();
      hashes[at] = fingerprint.low;
      if (this.#add(hashes[at])) cost = COST.newValue;
      for (let other = Math.max(0, at - PARTNERS_MAX); other < at; other++)
        if (this.#add(avalanche(hashes[at] + hashes[other]))) cost = Math.min(cost, COST.newPair);
    }
    return cost;
  }

  /** Returns whether the hash is new. */
  #add(hash: number): boolean {
    const word = (hash & (BITS - 1)) >>> 5;
    const isNew = (this.#seen[word] & (1 << hash)) === 0;
    this.#seen[word] |= 1 << hash;
    return isNew;
  }
}
