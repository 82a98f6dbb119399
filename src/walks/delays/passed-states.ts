/**
 * A cache of the states that have passed their checks. Its key has only the fields that some property has read, and is the
 * same for symmetric states. One look-up then replaces one for each instance of each invariant.
 */
import type { Engine } from "../../engine/engine.ts";
import type { Ids } from "../model-steps.ts";
import { Fingerprint } from "./fingerprint.ts";

const ENTRIES = 2 ** 16;

/** A slot that a property has read, and the positions of the fields that were read; null for the whole part. */
interface Read {
  readonly slot: number;
  readonly positions: readonly number[] | null;
}

export class PassedStates {
  readonly #engine: Engine;
  readonly #fingerprint: Fingerprint;
  /** Direct-mapped. An entry has the two words of a fingerprint. */
  readonly #entries = new Int32Array(2 * ENTRIES);
  #reads: readonly Read[] = [];
  #readsStamp: number | null = null;

  constructor(engine: Engine) {
    this.#engine = engine;
    this.#fingerprint = new Fingerprint(engine.parts);
  }

  has(state: Ids): boolean {
    if (this.#readsStamp !== this.#engine.checks.reads.readsStamp) this.#forget();
    const { low, high } = this.#keyOf(state);
    const at = 2 * (low & (ENTRIES - 1));
    // The first word is made odd, so that no key equals a free entry.
    return this.#entries[at] === (low | 1) && this.#entries[at + 1] === high;
  }

  /** Adds the state for which `has` was called last. If its checks have read a new field, the next call forgets it. */
  addLast(): void {
    const { low, high } = this.#fingerprint;
    const at = 2 * (low & (ENTRIES - 1));
    this.#entries[at] = low | 1;
    this.#entries[at + 1] = high;
  }

  #keyOf(state: Ids): Fingerprint {
    const { parts } = this.#engine;
    const fingerprint = this.#fingerprint;
    fingerprint.begin();
    for (const { slot, positions } of this.#reads) {
      if (positions === null) fingerprint.addPart(slot, state[slot]);
      else
        for (const position of positions)
          fingerprint.addMember(slot, parts.member(parts.kindAt[slot], state[slot], position), position);
    }
    fingerprint.end();
    return fingerprint;
  }

  #forget(): void {
    const { checks, parts } = this.#engine;
    this.#readsStamp = checks.reads.readsStamp;
    this.#entries.fill(0);
    this.#reads = [...parts.kindAt.keys()]
      .map((slot) => ({ slot, positions: checks.reads.projectionOf(checks.all, slot).positions }))
      .filter(({ positions }) => positions === null || positions.length > 0);
  }
}
