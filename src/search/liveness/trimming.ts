/**
 * Takes away, again and again, every state that no other leads into. What is left holds all cycles; of protocols in which each
 * step uses something up it is nothing. What is left does not depend on the order, nor on who does it.
 *
 * Source: the trimming of Hong, Rodia, Olukotun, "On fast parallel detection of strongly connected components (SCC) in
 * small-world graphs", SC 2013; forwards only, as predecessors are not stored.
 */
import { TemporalPass } from "./temporal-pass.ts";

/** In place of the count of a state that was taken away. */
const TRIMMED = -1;

export class Trimming extends TemporalPass {
  /** Claimed states whose turn in the range was over. */
  readonly #late: number[] = [];

  wants(state: number, isKnown: boolean): boolean {
    return isKnown || this.#claims(state);
  }

  next(): number {
    return this.#late.pop() ?? -1;
  }

  work(): void {
    const { space, nodes } = this;
    space.lookUp();
    for (let k = 0; k < space.count; k++) {
      const target = space.targets[k];
      if (target < 0 || !space.isChange(k)) continue;
      if (Atomics.sub(nodes.words, nodes.countAt(target), 1) !== 1) continue;
      // Nobody else will ask about a state that the range has passed; one that it has yet to come to is left to it.
      if (this.hasPassed(target) && this.#claims(target)) this.#late.push(target);
    }
  }

  /** Whether nothing leads into a state, and this worker is the first to see it. */
  #claims(state: number): boolean {
    const { words } = this.nodes;
    return Atomics.compareExchange(words, this.nodes.countAt(state), 0, TRIMMED) === 0;
  }
}
