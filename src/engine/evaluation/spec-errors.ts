/**
 * Collects spec errors. When the level ends, the first error in a fixed order is reported, so the report does not
 * depend on scheduling. Each worker keeps its own first error. Shared memory holds only a flag.
 */
import type { RuleError } from "../../spec/errors.ts";
import { CONTROL } from "../store/memory.ts";

/** `place`: the error's position in the order of reporting. */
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
   * Keeps the error with the lowest `place`. A spec function's errors have the place 2 * (index of the function).
   * The audit adds 1 for an asymmetry, so that other errors of the same function come first.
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

  /** Whether any worker has a spec error. Valid after a barrier. */
  get any(): boolean {
    return this.#control[CONTROL.refused] !== 0;
  }
}
