/** Reads the states of a block one after the other; see state-block.ts. */
import { avalanche } from "../../engine/parts/words.ts";
import { MASK_SLOTS, type StateBlock } from "./state-block.ts";

export class BlockReader {
  /** The state that `next` read last. */
  readonly state: Int32Array;
  /** A weighted sum of the ids in `state`. Only the changed slots are needed to update it. */
  #sum = 0;
  readonly #weights: Int32Array;
  readonly #changes: StateBlock["states"];
  readonly #ids: Int32Array;
  #at = 0;

  /** `ids` has the caller's id for each part of the block. */
  constructor({ slotCount, states }: StateBlock, ids: Int32Array) {
    this.state = new Int32Array(slotCount);
    this.#weights = this.state.map((_, slot) => avalanche(slot + 1) | 1);
    this.#changes = states;
    this.#ids = ids;
  }

  /** Reads the next state, and returns a hash of its ids. */
  next(): number {
    const { state } = this;
    const weights = this.#weights;
    const changes = this.#changes;
    const ids = this.#ids;
    let at = this.#at;
    let sum = this.#sum;
    for (let first = 0; first < state.length; first += MASK_SLOTS)
      for (let mask = changes[at++]; mask !== 0; mask &= mask - 1) {
        const slot = first + 31 - Math.clz32(mask & -mask);
        const id = ids[changes[at++]];
        sum = (sum + Math.imul(id - state[slot], weights[slot])) | 0;
        state[slot] = id;
      }
    this.#at = at;
    this.#sum = sum;
    return avalanche(sum);
  }
}
