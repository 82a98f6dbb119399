/**
 * Gives up fair runs in which the spec becomes slow. A function may be cheap within the bounds and take exponential time
 * beyond them. Nothing counts the work inside a function, so this is the only decision of a walk that depends on a clock.
 */

/** Choosing a step, or evaluating the goals, usually takes well under a millisecond. */
const SLOW_MS = 250;

export class SlowRunLimit {
  /** The steps that a run may take beyond the bounds. The first slow run lowers this, so that later runs stay quick. */
  stepsBeyondMax = Number.POSITIVE_INFINITY;
  #wasSlow = false;

  beginRun(): void {
    this.#wasSlow = false;
  }

  /** One slow evaluation may be a pause of the machine. So a run needs a second one, which must also use the processor. */
  timed<Result>(stepsBeyond: number, evaluate: () => Result): Result {
    const usage = this.#wasSlow ? process.cpuUsage() : null;
    const startedAt = performance.now();
    const result = evaluate();
    if (performance.now() - startedAt < SLOW_MS) return result;
    this.#wasSlow = true;
    if (usage !== null && process.cpuUsage(usage).user >= 1000 * SLOW_MS)
      this.stepsBeyondMax = Math.floor(stepsBeyond / 2);
    return result;
  }
}
