/**
 * For a violated property, computes how far each node is from the nearest node where the violation can last forever.
 * A path counts only if the obligation stays pending along it. (nodes.ts defines "node" and "obligation".) Among paths
 * with equally many steps, the one with fewer faults counts as shorter. The pass sweeps backwards over the levels until
 * no distance shrinks. Two sweeps are usually enough.
 */

import { grown } from "../../engine/parts/words.ts";
import { LIVENESS } from "./control.ts";
import type { TemporalProperty } from "./nodes.ts";
import { TemporalPass } from "./temporal-pass.ts";

/** A distance is steps * STEP_COST + faults, so one step outweighs up to 255 faults. */
export const STEP_COST = 256;
export const FAULT_COST = 1;

/** The stored value for distance 0. A stored 0 means that no distance is known. */
export const AT_END = 1;

export class Distances extends TemporalPass {
  property: TemporalProperty | null = null;
  readonly #ids = new Int32Array(this.space.from.length);
  /** One flag per (parent state in the batch, property instance): 1 if the obligation is still pending. */
  #open = new Int32Array(0);

  wants(state: number): boolean {
    const { nodes, space } = this;
    const property = this.property!;
    const { instances } = property.check;
    const at = space.batch.parentCount * instances.length;
    if (at + instances.length > this.#open.length) this.#open = grown(this.#open, at + instances.length);
    this.#open.fill(0, at, at + instances.length);
    // Under symmetry, which instance of the property is pending depends on the path to this state. So if any instance
    // is pending, compute distances for all instances.
    if (!instances.some(({ ordinal }) => nodes.isPending(property, state, ordinal))) return false;
    space.table.load(state, this.#ids);
    let isOpen = false;
    for (const instance of instances) {
      const { ordinal: value } = instance;
      if (nodes.words[nodes.distanceAt(state, value)] === AT_END) continue;
      if (nodes.isTrue(property.check, instance, this.#ids)) continue;
      this.#open[at + value] = 1;
      isOpen = true;
    }
    return isOpen;
  }

  work(): void {
    const { space, nodes } = this;
    const { words } = nodes;
    const property = this.property!;
    const valueCount = property.check.instances.length;
    space.lookUp();
    for (let k = 0; k < space.batch.count; k++) {
      const target = space.batch.targets[k];
      if (!nodes.covers(target) || !space.isChange(k)) continue;
      const slot = space.batch.parentOf[k];
      const moved = space.batch.ranks[k] === 0 ? null : nodes.moved(property, space.batch.ranks[k]);
      const cost = STEP_COST + (space.isFault(k) ? FAULT_COST : 0);
      for (let value = 0; value < valueCount; value++) {
        if (this.#open[slot * valueCount + value] === 0) continue;
        const there = words[nodes.distanceAt(target, moved === null ? value : moved[value])];
        const at = nodes.distanceAt(space.batch.parents[slot], value);
        if (there === 0 || (words[at] !== 0 && words[at] <= there + cost)) continue;
        words[at] = there + cost;
        this.memory.control[LIVENESS.gotNearer] = 1;
      }
    }
  }
}
