/**
 * Tells when the walks of one track have become stale: they hardly ever reach a state that they have not
 * visited.
 */
import { avalanche } from "../../engine/parts/words.ts";
import type { Ids } from "../model-steps.ts";

/** Walks are stale if a window of this many states has fewer new ones than NEW_STATES_MIN. */
const WINDOW_STATES = 20_000;
const NEW_STATES_MIN = 20;

/** The table forgets a state if another takes its entry. So the walks on a large model never seem stale. */
const ENTRIES = 2 ** 18;

export class Novelty {
  isStale = false;
  readonly #hashes = new Int32Array(ENTRIES);
  #stateCount = 0;
  #newCount = 0;

  /** Notes the states of one walk. */
  note(states: readonly Ids[]): void {
    for (const state of states) {
      let hash = 0;
      for (const part of state) hash = avalanche(hash + part + 1);
      const entry = (hash >>> 1) & (ENTRIES - 1);
      // The stored hash is odd, so that it differs from a free entry.
      if (this.#hashes[entry] !== (hash | 1)) this.#newCount++;
      this.#hashes[entry] = hash | 1;
    }
    this.#stateCount += states.length;
    if (this.#stateCount < WINDOW_STATES) return;
    this.isStale = this.#newCount < NEW_STATES_MIN;
    this.#stateCount = 0;
    this.#newCount = 0;
  }
}
