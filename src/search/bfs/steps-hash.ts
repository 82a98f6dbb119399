/**
 * A hash of all steps of a search: the action, and the content of the states before and after. If two models with the
 * same variables and actions have the same hash, they have the same steps up to symmetry, and no property can
 * distinguish them.
 *
 * The hash depends neither on the order of the search nor on part ids: a step starts in a representative, which is
 * chosen by content. Its 64 bits are enough to compare hundreds of searches, but never decide a verdict.
 */

import type { PartStore } from "../../engine/parts/part-store.ts";
import { avalanche } from "../../engine/parts/words.ts";
import type { StateSpace } from "../../engine/state-space.ts";

export class StepsHash {
  /** The hashes of parts, by state variable and part id; two words each. */
  readonly #parts: number[][] = [];
  #low = 0;
  #high = 0;

  add(space: StateSpace, parts: PartStore): void {
    let parent = -1;
    let [fromLow, fromHigh] = [0, 0];
    for (let k = 0; k < space.batch.count; k++) {
      space.loadStep(k);
      if (space.batch.parentOf[k] !== parent) {
        parent = space.batch.parentOf[k];
        [fromLow, fromHigh] = this.#ofState(space.from, parts);
      }
      const [low, high] = this.#ofState(space.to, parts);
      const action = avalanche(space.actionOf(k) + 1);
      // Adding the hashes of the steps makes the result independent of their order.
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
