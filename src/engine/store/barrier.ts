/**
 * The barrier at which all workers meet. The last worker to arrive runs the serial section, in which no other worker
 * touches shared memory, and then releases the others.
 *
 * A worker may join later. It waits until a serial section admits it, and continues with the others when that section
 * ends. The number of participating workers changes at no other time.
 */
import { CONTROL } from "./memory.ts";

export class Barrier {
  readonly #control: Int32Array;
  readonly #together: number;
  #rank: number;
  /** Whether the search begins without this worker, which must then call `join`. */
  readonly isLate: boolean;

  /** `together`: the number of workers that start the search. `worker`: this worker's number. */
  constructor(control: Int32Array, together: number, worker: number) {
    this.#control = control;
    this.#together = together;
    this.#rank = worker;
    this.isLate = worker >= together;
  }

  get size(): number {
    return this.#together + this.#control[CONTROL.joined];
  }

  /** This worker's number among the workers that take part, from 0. */
  get rank(): number {
    return this.#rank;
  }

  /** Waits for all workers; `serial` runs in one of them while the others wait. */
  meet(serial: () => void): void {
    const control = this.#control;
    const generation = Atomics.load(control, CONTROL.generation);
    // Every worker does this atomic add, so the last one to arrive sees all earlier writes of the others.
    if (Atomics.add(control, CONTROL.arrived, 1) === this.size - 1) {
      try {
        serial();
      } finally {
        Atomics.store(control, CONTROL.arrived, 0);
        // Pairs with the loads of `generation` below and in `join`, so waiting workers see the serial section's writes.
        Atomics.add(control, CONTROL.generation, 1);
        Atomics.notify(control, CONTROL.generation);
      }
      return;
    }
    while (Atomics.load(control, CONTROL.generation) === generation)
      Atomics.wait(control, CONTROL.generation, generation);
  }

  /** Admits all workers that have asked to join, from the next generation on. Call it in the serial section. */
  admit(): void {
    const control = this.#control;
    control[CONTROL.joinedAt] = control[CONTROL.generation] + 1;
    // Pairs with the addition in `join`.
    control[CONTROL.joined] = Atomics.load(control, CONTROL.joining);
  }

  /** Replaces the first `meet` for a late worker: asks the others to pause, and waits until it is admitted. */
  join(): void {
    const control = this.#control;
    const before = Atomics.add(control, CONTROL.joining, 1);
    this.#rank = this.#together + before;
    Atomics.store(control, CONTROL.pause, 1);
    for (;;) {
      const generation = Atomics.load(control, CONTROL.generation);
      if (control[CONTROL.joined] > before && generation >= control[CONTROL.joinedAt]) return;
      Atomics.wait(control, CONTROL.generation, generation);
    }
  }
}
