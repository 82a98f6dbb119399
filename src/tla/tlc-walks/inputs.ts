/**
 * Skips the evaluations that a step cannot have changed. A step changes few variables, so most disabled moves stay
 * disabled, and most invariants stay true.
 */
import type { Frame } from "../compile/frame.ts";
import { factsOf } from "../terms/level.ts";
import type { Term } from "../terms/term.ts";
import type { TlaValue } from "../values/value.ts";

/** The variables that one evaluation of a formula has read, with their values. */
export class Inputs {
  readonly #isPure: boolean;
  readonly #indexes: number[] = [];
  #count = 0;
  #state: readonly TlaValue[] | null = null;

  /** `ignoresEffects`: whether the formula's effects are off, and cannot change its value. */
  constructor(formula: Term, ignoresEffects = false) {
    const { hasEffect, draws } = factsOf(formula);
    this.#isPure = (ignoresEffects || !hasEffect) && !draws;
  }

  /** Whether an evaluation in `state` would repeat the recorded one. */
  areSameIn(state: readonly TlaValue[]): boolean {
    const recorded = this.#state;
    if (recorded === null) return false;
    const indexes = this.#indexes;
    for (let at = 0; at < this.#count; at++) if (recorded[indexes[at]] !== state[indexes[at]]) return false;
    return true;
  }

  forget(): void {
    this.#state = null;
  }

  /** Call this after an evaluation in `frame`, which has loaded from `state` only the variables that were read. */
  record(state: readonly TlaValue[], { values }: Frame): void {
    if (!this.#isPure) return;
    this.#state = state;
    this.#count = 0;
    for (let index = 0; index < values.length; index++)
      if (values[index] !== undefined) this.#indexes[this.#count++] = index;
  }
}
