/** Counts the work on one case, and ends it at a limit. The counts depend only on the case, and never on the clock. */
import { PathsStopped, TooMuchWork } from "./obstacles.ts";

/** The units of work for each thing that a case does. One unit takes about as long as the solver needs to set a value. */
export const COST = {
  step: 4,
  edge: 40,
  vertex: 1000,
  leaf: 8,
  realStep: 20,
  walkStep: 1500,
  evaluation: 500,
} as const;

/** Asks whether to stop after this many units. */
const POLL_INTERVAL = 20_000;

export class WorkMeter {
  done = 0;
  readonly #max: number;
  readonly #mustStop: () => boolean;
  #nextPoll = 0;

  constructor(max: number, mustStop: () => boolean) {
    this.#max = max;
    this.#mustStop = mustStop;
  }

  add(amount: number): void {
    this.done += amount;
    if (this.done < this.#nextPoll) return;
    this.#nextPoll = this.done + POLL_INTERVAL;
    this.poll();
    if (this.done > this.#max) throw new TooMuchWork();
  }

  /** Call this before work that is not counted, such as an evaluation that another worker has cached. */
  poll(): void {
    if (this.#mustStop()) throw new PathsStopped();
  }
}
