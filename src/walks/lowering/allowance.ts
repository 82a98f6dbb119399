/**
 * Limits the work of the search for lower parameters, so that it takes about as long as finding the failure did.
 * It counts states and steps instead of time, so every run gives the same result.
 */

/** The rough costs in Raft, relative to a state of a search. A changed path mostly repeats cached evaluations. */
export const COST = { state: 1, learningState: 20, walkStep: 8, pathStep: 1 } as const;

/** A failure that was found at once still gets this much, which takes a few seconds. */
const WORK_MIN = 400_000;

/** One probe gets at most this share of the whole, so that a hopeless one leaves work for the others. */
const PROBE_SHARE = 0.25;

export class Allowance {
  readonly #whole: number;
  #spent = 0;

  /** `walkSteps`: the steps that the simulation needed to find the failure. */
  constructor(walkSteps: number) {
    this.#whole = WORK_MIN + COST.walkStep * walkSteps;
  }

  get isSpent(): boolean {
    return this.#spent >= this.#whole;
  }

  /** Returns the number of states or steps of this cost that one probe may take. */
  countFor(cost: number): number {
    return Math.ceil((PROBE_SHARE * this.#whole) / cost);
  }

  spend(count: number, cost: number): void {
    this.#spent += count * cost;
  }
}
