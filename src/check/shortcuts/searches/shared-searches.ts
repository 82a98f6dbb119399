/**
 * Lets other threads run searches before the test needs them. The testing thread still makes every decision in its own
 * order, and uses a result only for the very search that it would have run. So timing cannot change the test's result.
 */
import { BroadcastChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import type { LimitedResult, SearchTask } from "./limited-search.ts";
import { type AnticipatedSearch, type ShortcutSearchReply, STATUS, take } from "./offer.ts";

export class SharedSearches {
  readonly #channel: BroadcastChannel;
  readonly #offers = new Map<string, AnticipatedSearch>();
  readonly #results = new Map<string, LimitedResult | null>();

  constructor(channelName: string) {
    this.#channel = new BroadcastChannel(channelName);
  }

  /** List the tasks in the order in which the test needs them. The other threads begin with the last. */
  offer(tasks: readonly SearchTask[]): void {
    const offers = tasks.map((task) => ({ task, status: new Int32Array(new SharedArrayBuffer(4)) }));
    for (const offer of offers) this.#offers.set(JSON.stringify(offer.task), offer);
    this.#channel.postMessage(offers);
  }

  /** Waits if another thread is running this search. Returns null if the caller must run it. */
  resultOf(task: SearchTask): LimitedResult | null {
    const key = JSON.stringify(task);
    const offer = this.#offers.get(key);
    this.#offers.delete(key);
    if (offer === undefined || take(offer)) return null;
    // Pairs with the store in extra-threads.ts, which follows the message with the answer.
    Atomics.wait(offer.status, 0, STATUS.taken);
    while (!this.#results.has(key)) {
      // Node.js accepts a BroadcastChannel here, although its types do not.
      const answer: ShortcutSearchReply = receiveMessageOnPort(
        this.#channel as unknown as MessagePort,
      )!.message;
      this.#results.set(JSON.stringify(answer.task), answer.result);
    }
    return this.#results.get(key) ?? null;
  }

  close(): void {
    this.#channel.close();
  }
}
