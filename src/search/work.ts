/**
 * Measures the work of a search by its counts. A limit on work therefore ends a search with one worker at the same
 * state on every machine. The unit is about one CPU second of the machine of bench/README.md.
 */

const SECONDS = { generated: 0.5e-6, distinct: 4e-6, call: 50e-6 };

export interface WorkCounts {
  readonly generated: number;
  readonly distinct: number;
  /** The evaluations of the spec's functions, including those of the audit. */
  readonly calls: number;
}

export function workOf({ generated, distinct, calls }: WorkCounts): number {
  return generated * SECONDS.generated + distinct * SECONDS.distinct + calls * SECONDS.call;
}

/** Returns the most states that a search can store with this much work. */
export function statesWithin(work: number): number {
  return Math.max(1, Math.ceil(work / SECONDS.distinct));
}
