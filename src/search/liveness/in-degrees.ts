/**
 * Counts the steps into each state, and marks the states without a fair step, where a behaviour may end. Stuttering
 * steps are left out. Steps that only permute scalarset members count, because they can form cycles.
 */

import type { StateSpace } from "../../engine/state-space.ts";
import type { SharedMemory } from "../../engine/store/memory.ts";
import type { Model } from "../../spec/model/model.ts";
import type { LivenessNodes } from "./nodes.ts";
import { TemporalPass } from "./temporal-pass.ts";

export class InDegrees extends TemporalPass {
  /** For each action, by ordinal: 1 if the action is fair. */
  readonly #isFair: Uint8Array;
  /** For each parent state in the batch: 1 if it has a fair step. */
  #hasFairStep = new Uint8Array(0);

  constructor(space: StateSpace, memory: SharedMemory, nodes: LivenessNodes, { actions, fairness }: Model) {
    super(space, memory, nodes);
    const fair = new Set(fairness.flatMap((one) => one.actions));
    this.#isFair = Uint8Array.from(actions, ({ name }) => (fair.has(name) ? 1 : 0));
  }

  work(): void {
    const { space, nodes } = this;
    const { marks } = this.memory;
    if (this.#hasFairStep.length < space.batch.parents.length)
      this.#hasFairStep = new Uint8Array(space.batch.parents.length);
    const hasFairStep = this.#hasFairStep.fill(0, 0, space.batch.parentCount);
    space.lookUp();
    for (let k = 0; k < space.batch.count; k++) {
      const target = space.batch.targets[k];
      if (target < 0 || !space.isChange(k)) continue;
      if (nodes.covers(target)) Atomics.add(nodes.words, nodes.countAt(target), 1);
      if (this.#isFair[space.actionOf(k)] === 1 && !space.isFault(k))
        hasFairStep[space.batch.parentOf[k]] = 1;
    }
    for (let slot = 0; slot < space.batch.parentCount; slot++)
      if (hasFairStep[slot] === 0) marks[space.batch.parents[slot]] = 1;
  }
}
