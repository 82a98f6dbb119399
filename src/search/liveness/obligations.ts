/**
 * Propagates obligations along all steps until they are fulfilled. An `eventually` creates an obligation in the initial
 * states, and a `leadsTo` wherever its left side holds. One pass handles all properties, with one bit per node.
 */

import { grown } from "../../engine/parts/words.ts";
import { TemporalPass } from "./temporal-pass.ts";

export class Obligations extends TemporalPass {
  readonly #pending = this.nodes.properties.filter(({ firstBit }) => firstBit >= 0);
  readonly #ids = new Int32Array(this.space.from.length);
  /** For each parent state in the batch: the bits of the obligations that it passes on unfulfilled. */
  #open = new Int32Array(0);

  wants(state: number): boolean {
    const { nodes, space } = this;
    const { bitWords } = nodes;
    const at = space.batch.parentCount * bitWords;
    if (at + bitWords > this.#open.length) this.#open = grown(this.#open, at + bitWords);
    const open = this.#open;
    for (let word = 0; word < bitWords; word++) open[at + word] = 0;
    const ids = this.#ids;
    space.table.load(state, ids);
    let isOpen = false;
    for (const property of this.#pending) {
      const { check, trigger, firstBit } = property;
      for (const instance of check.instances) {
        const value = instance.ordinal;
        const isPending =
          nodes.isPending(property, state, value) ||
          (trigger !== null && nodes.isTrue(trigger, trigger.instances[value], ids));
        if (!isPending) continue;
        const bit = firstBit + value;
        // Set the bit in this state too, because a behaviour may end here and FairSccCheck must see the obligation.
        nodes.setPending(property, state, value);
        if (nodes.isTrue(check, instance, ids)) continue;
        open[at + (bit >>> 5)] |= 1 << (bit & 31);
        isOpen = true;
      }
    }
    return isOpen;
  }

  work(): void {
    const { space, nodes } = this;
    const { words, bitWords } = nodes;
    space.lookUp();
    for (let k = 0; k < space.batch.count; k++) {
      const target = space.batch.targets[k];
      if (!nodes.covers(target) || !space.isChange(k)) continue;
      const from = space.batch.parentOf[k] * bitWords;
      let isNew = false;
      for (let word = 0; word < bitWords; word++) {
        const bits =
          space.batch.ranks[k] === 0
            ? this.#open[from + word]
            : this.#moved(from, word, space.batch.ranks[k]);
        if (bits === 0) continue;
        const at = nodes.bitsAt(target) + word;
        if ((words[at] & bits) === bits) continue;
        if ((Atomics.or(words, at, bits) & bits) !== bits) isNew = true;
      }
      if (isNew && this.hasPassed(target)) this.late.push(target);
    }
  }

  /** Returns one word of a parent's unfulfilled obligations, permuted to match the successor's representative. */
  #moved(from: number, word: number, rank: number): number {
    let bits = 0;
    for (const property of this.#pending) {
      const { firstBit } = property;
      const moved = this.nodes.moved(property, rank);
      for (let value = 0; value < moved.length; value++) {
        const bit = firstBit + value;
        if ((this.#open[from + (bit >>> 5)] & (1 << (bit & 31))) === 0) continue;
        const to = firstBit + moved[value];
        if (to >>> 5 === word) bits |= 1 << (to & 31);
      }
    }
    return bits;
  }
}
