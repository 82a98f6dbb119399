/**
 * Rules that the spec was seen to break. They are reported when the level ends, the first in a fixed order, so that the
 * report does not depend on which worker ran what first. Each worker keeps the first of its own. Shared memory has only
 * the fact that there is one.
 */
import type { RuleError } from "../../spec/errors.ts";
import { CONTROL } from "../store/memory.ts";

/** A broken rule, and its place in the order in which rules are reported. */
export interface PendingSpecError {
  readonly place: number;
  readonly error: RuleError;
}

export class SpecErrors {
  first: PendingSpecError | null = null;
  readonly #control: Int32Array;

  constructor(control: Int32Array) {
    this.#control = control;
  }

  /**
   * `place`: twice the position of the function among all functions, plus 1 for what is reported after other rules of
   * the same function.
   */
  note(place: number, error: RuleError): void {
    const { first } = this;
    if (
      first === null ||
      place < first.place ||
      (place === first.place && error.message < first.error.message)
    )
      this.first = { place, error };
    Atomics.store(this.#control, CONTROL.refused, 1);
  }

  /** Whether any worker has noted a rule. Valid after a barrier. */
  get any(): boolean {
    return this.#control[CONTROL.refused] !== 0;
  }
}
