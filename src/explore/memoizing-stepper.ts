/**
 * A Stepper that caches the successors of the most recently expanded states. While a state is cached, its successors
 * are the same objects, so callers can use them as WeakMap keys.
 */

import type { Model } from "../spec/model/model.ts";
import { cached } from "../walk/cached.ts";
import { type Expansion, type Parts, Stepper } from "../walk/stepper.ts";

export class MemoizingStepper extends Stepper {
  readonly #expansions: Recent<Expansion>;
  readonly #keys = new WeakMap<Parts, string>();
  #initial: readonly Parts[] | null = null;

  constructor(model: Model, statesMax: number) {
    super(model);
    this.#expansions = new Recent(statesMax);
  }

  override initialStates(): Parts[] {
    this.#initial ??= super.initialStates();
    return [...this.#initial];
  }

  override expand(parts: Parts): Expansion {
    return this.#expansions.get(this.keyOf(parts), () => super.expand(parts));
  }

  override keyOf(parts: Parts): string {
    return cached(this.#keys, parts, () => super.keyOf(parts));
  }
}

/** A cache of at most `countMax` values that evicts the least recently used value. */
export class Recent<Value> {
  readonly #countMax: number;
  readonly #values = new Map<string, Value>();

  constructor(countMax: number) {
    this.#countMax = countMax;
  }

  get(key: string, make: () => Value): Value {
    const value = this.#values.has(key) ? this.#values.get(key)! : make();
    this.#values.delete(key);
    this.#values.set(key, value);
    if (this.#values.size > this.#countMax) this.#values.delete(this.#values.keys().next().value!);
    return value;
  }
}
