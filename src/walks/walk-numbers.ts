/**
 * Hands out the numbers of a batch's walks, so that the walks which count are the same for any number of workers.
 *
 * A walk starts only if the walks before it are certain to leave some of the batch's budget. So a running walk reserves
 * the states of a walk of full length. A worker that finds the budget reserved ends; the last worker sees the exact sum.
 * A walk counts only when all walks before it have ended without a failure.
 */

import { WALKS } from "../search/methods/walks-control.ts";
import type { WalkBatch } from "./batch.ts";
import { depthOfWalks, type WalkerSetup } from "./subject.ts";

const POLL_MS = 5;

export class WalkNumbers {
  readonly #control: Int32Array;
  readonly #walking: Int32Array;
  readonly #worker: number;
  readonly #statesMax: number | null;
  readonly #walkStatesMax: number;

  constructor({ memory, worker, options }: WalkerSetup, batch: WalkBatch) {
    this.#control = memory.control;
    this.#walking = new Int32Array(batch.walking);
    this.#worker = worker;
    this.#statesMax = batch.statesMax;
    this.#walkStatesMax = depthOfWalks(options) + 1;
  }

  /** The lowest number of a walk that has failed so far; Infinity if none has. */
  get firstFailed(): number {
    // Pairs with the exchange in `noteFailure`.
    return (Atomics.load(this.#control, WALKS.failed) || Number.POSITIVE_INFINITY) - 1;
  }

  /** The lowest number of a running walk; Infinity if none is running. Read it before `firstFailed`. */
  get firstRunning(): number {
    let first = Number.POSITIVE_INFINITY;
    // Pairs with the stores in `claim` and `release`.
    for (let worker = 0; worker < this.#walking.length; worker++)
      first = Math.min(first, (Atomics.load(this.#walking, worker) || Number.POSITIVE_INFINITY) - 1);
    return first;
  }

  get isClosed(): boolean {
    // Pairs with the stores in `close` and in watch.ts.
    return Atomics.load(this.#control, WALKS.isClosed) === 1;
  }

  /** Returns the number of this worker's next walk, counted within the batch; null if the worker must end. */
  claim(): number | null {
    if (this.isClosed || this.#isDismissed() || !this.#reserve()) return null;
    // Publish a lower bound first, so that `firstRunning` misses no claimed walk.
    Atomics.store(this.#walking, this.#worker, 1);
    const number = Atomics.add(this.#control, WALKS.claimed, 1);
    Atomics.store(this.#walking, this.#worker, number + 1);
    return number;
  }

  /** Ends this worker's walk. If the walk has failed, call `noteFailure` first. */
  release(stateCount: number): void {
    // Pairs with the exchange in `#reserve`.
    if (this.#statesMax !== null)
      Atomics.sub(this.#control, WALKS.reserved, this.#walkStatesMax - stateCount);
    Atomics.store(this.#walking, this.#worker, 0);
  }

  /** Lets no worker claim another walk. */
  close(): void {
    Atomics.store(this.#control, WALKS.isClosed, 1);
  }

  /** Closes the batch, and lowers `firstFailed` to `number`. */
  noteFailure(number: number): void {
    this.close();
    for (let first = 0; first === 0 || first > number;) {
      const found = Atomics.compareExchange(this.#control, WALKS.failed, first, number + 1);
      if (found === first) return;
      first = found;
    }
  }

  /** Waits until all walks with a lower number have ended, or until `mustStop` returns true. */
  awaitWalksBefore(number: number, mustStop: () => boolean): void {
    // This worker's word stays 0 and is never notified, so each wait is a short sleep.
    while (this.firstRunning < number && !mustStop()) Atomics.wait(this.#walking, this.#worker, 0, POLL_MS);
  }

  #isDismissed(): boolean {
    // Pairs with the store in search.ts.
    const kept = Atomics.load(this.#control, WALKS.workersKept);
    return kept !== 0 && this.#worker >= kept;
  }

  #reserve(): boolean {
    if (this.#statesMax === null) return true;
    for (let sum = 0; sum < this.#statesMax;) {
      const found = Atomics.compareExchange(this.#control, WALKS.reserved, sum, sum + this.#walkStatesMax);
      if (found === sum) return true;
      sum = found;
    }
    return false;
  }
}
