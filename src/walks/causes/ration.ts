/** With a time limit, a worker spends at most this share of its time on shrinking walks that may be known. */
const SHRINKING_SHARE = 0.4;

/** One worker's time for shrinking, over a whole batch. */
export class Ration {
  readonly #startedAt = performance.now();
  #spentMs = 0;

  get isSpent(): boolean {
    return this.#spentMs > SHRINKING_SHARE * (performance.now() - this.#startedAt);
  }

  spendOn<T>(shrink: () => T): T {
    const begunAt = performance.now();
    const result = shrink();
    this.#spentMs += performance.now() - begunAt;
    return result;
  }
}
