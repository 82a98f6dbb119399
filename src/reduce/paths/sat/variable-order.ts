/**
 * Chooses the next variable to decide: the one that took part in most of the recent conflicts.
 * Source: Moskewicz, Madigan, Zhao, Zhang, Malik, "Chaff: engineering an efficient SAT solver", DAC 2001.
 *
 * Most variables never take part in a conflict. They stay out of the heap, and are taken in their own order.
 */

const DECAY = 0.95;
const ACTIVITY_MAX = 1e100;
const OUTSIDE = -1;

export class VariableOrder {
  readonly #activity: Float64Array;
  readonly #heap: Int32Array;
  /** By variable: its position in the heap, or OUTSIDE. */
  readonly #positions: Int32Array;
  #heapSize = 0;
  #increment = 1;
  /** Each variable below this one has a value, or is in the heap. */
  #firstIdle = 0;

  constructor(variableCount: number) {
    this.#activity = new Float64Array(variableCount);
    this.#heap = new Int32Array(variableCount);
    this.#positions = new Int32Array(variableCount).fill(OUTSIDE);
  }

  /** Call this for a variable that has a value. */
  bump(variable: number): void {
    this.#activity[variable] += this.#increment;
    if (this.#positions[variable] !== OUTSIDE) this.#moveUp(this.#positions[variable], variable);
  }

  /** Call this after each conflict. */
  decay(): void {
    this.#increment /= DECAY;
    if (this.#increment < ACTIVITY_MAX) return;
    this.#increment /= ACTIVITY_MAX;
    for (let variable = 0; variable < this.#activity.length; variable++)
      this.#activity[variable] /= ACTIVITY_MAX;
  }

  /** Call this for a variable that loses its value. */
  release(variable: number): void {
    if (this.#activity[variable] === 0) this.#firstIdle = Math.min(this.#firstIdle, variable);
    else if (this.#positions[variable] === OUTSIDE) this.#moveUp(this.#heapSize++, variable);
  }

  /** Returns a variable without a value, or -1. The caller must give it a value. `values` is indexed by literal. */
  next(values: Int8Array): number {
    while (this.#heapSize > 0) {
      const variable = this.#pop();
      if (values[2 * variable] === 0) return variable;
    }
    for (; this.#firstIdle < this.#activity.length; this.#firstIdle++)
      if (values[2 * this.#firstIdle] === 0) return this.#firstIdle;
    return -1;
  }

  #moveUp(from: number, variable: number): void {
    const heap = this.#heap;
    const activity = this.#activity;
    let at = from;
    for (; at > 0 && activity[heap[(at - 1) >> 1]] < activity[variable]; at = (at - 1) >> 1) {
      heap[at] = heap[(at - 1) >> 1];
      this.#positions[heap[at]] = at;
    }
    heap[at] = variable;
    this.#positions[variable] = at;
  }

  #pop(): number {
    const heap = this.#heap;
    const activity = this.#activity;
    const best = heap[0];
    const size = --this.#heapSize;
    const last = heap[size];
    let at = 0;
    for (let child = 1; child < size; child = 2 * at + 1) {
      if (child + 1 < size && activity[heap[child + 1]] > activity[heap[child]]) child++;
      if (activity[heap[child]] <= activity[last]) break;
      heap[at] = heap[child];
      this.#positions[heap[at]] = at;
      at = child;
    }
    heap[at] = last;
    this.#positions[last] = at;
    this.#positions[best] = OUTSIDE;
    return best;
  }
}
