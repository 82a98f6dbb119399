/**
 * A Stepper that caches the successors of the most recently expanded states. While a state is cached, its successors
 * are the same objects, so callers can use them as WeakMap keys.
 */

import { type Parts, type StateExpansion, Stepper } from "../../engine/step/stepper.ts";
import type { Model } from "../../spec/model/model.ts";

export class MemoizingStepper extends Stepper {
  readonly #statesMax: number;
  /** The expansions by state key, with the least recently used one first. */
  readonly #expansions = new Map<string, StateExpansion>();
  readonly #keys = new WeakMap<Parts, string>();
  #initial: readonly Parts[] | null = null;

  constructor(model: Model, statesMax: number) {
    super(model);
    this.#statesMax = statesMax;
  }

  override initialStates(): Parts[] {
    this.#initial ??= super.initialStates();
    return [...this.#initial];
  }

  override expand(parts: Parts): StateExpansion {
    const key = this.keyOf(parts);
    const expansion = this.#expansions.get(key) ?? super.expand(parts);
    this.#expansions.delete(key);
    this.#expansions.set(key, expansion);
    if (this.#expansions.size > this.#statesMax)
      this.#expansions.delete(this.#expansions.keys().next().value!);
    return expansion;
  }

  override keyOf(parts: Parts): string {
    return this.#keys.getOrInsertComputed(parts, () => super.keyOf(parts));
  }
}
