/**
 * A rough, deterministic measure of this thread's evaluation time: one unit for each listed member of a set, and for
 * each evaluated argument. The count wraps around, so only differences have a meaning.
 */
const work = new Int32Array(1);

export function addWork(units: number): void {
  work[0] += units;
}

/** Returns the units since `start`, which is an earlier result of `workSince(0)`. */
export function workSince(start: number): number {
  return (work[0] - start) | 0;
}
