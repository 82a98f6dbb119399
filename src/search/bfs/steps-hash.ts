/**
 * A hash of all steps of a search: of the states before and after each by content, and of its action. Two searches of models
 * with the same variables and actions that give one hash have made the same steps, up to names of interchangeable ids. Then no
 * property can tell the models apart.
 *
 * It depends neither on the order in which states are found nor on ids of parts. States before a step are representatives;
 * which state represents others follows from their content. 64 bits: for comparing hundreds of searches, never for a verdict.
 */

import type { PartStore } from "../../engine/parts/part-store.ts";
import { avalanche } from "../../engine/parts/words.ts";
import type { StateSpace } from "../../engine/state-space.ts";

export class StepsHash {
  /** Of parts by kind and id, each with two words. */
  readonly #parts: number[][] = [];
  #low = 0;
  #high = 0;

  /** Adds the steps of a batch. */
  add(space: StateSpace, parts: PartStore): void {
    let parent = -1;
    let [fromLow, fromHigh] = [0, 0];
    for (let k = 0; k < space.count; k++) {
      space.loadStep(k);
      if (space.parentOf[k] !== parent) {
        parent = space.parentOf[k];
        [fromLow, fromHigh] = this.#ofState(space.from, parts);
      }
      const [low, high] = this.#ofState(space.to, parts);
      const action = avalanche(space.actionOf(k) + 1);
      // Sums, so that the order does not matter; each term depends on all three.
      this.#low = (this.#low + avalanche(avalanche(fromLow ^ action) + low)) | 0;
      this.#high = (this.#high + avalanche(avalanche(fromHigh + action) ^ high)) | 0;
    }
  }

  toString(): string {
    return [this.#low, this.#high].map((word) => (word >>> 0).toString(16).padStart(8, "0")).join("");
  }

  #ofState(ids: Int32Array, parts: PartStore): [low: number, high: number] {
    let [low, high] = [0, 0];
    for (let slot = 0; slot < ids.length; slot++) {
      const kind = parts.kindAt[slot];
      this.#parts[kind] ??= [];
      const known = this.#parts[kind];
      const at = 2 * ids[slot];
      if (known[at] === undefined) [known[at], known[at + 1]] = ofBytes(parts.bytesOf(kind, ids[slot]));
      low = avalanche(low ^ known[at]);
      high = avalanche(high + known[at + 1]);
    }
    return [low, high];
  }
}

function ofBytes(bytes: Uint8Array): [low: number, high: number] {
  let [low, high] = [bytes.length, ~bytes.length];
  for (const byte of bytes) {
    low = Math.imul(low ^ byte, 0x01000193);
    high = Math.imul(high + byte, 0x9e3779b1) ^ (high >>> 15);
  }
  return [avalanche(low), avalanche(high)];
}
