/** Gives the searches that the test of shortcuts offers (shared-searches.ts) to extra threads. It runs in the main thread. */
import { randomUUID } from "node:crypto";
import { BroadcastChannel } from "node:worker_threads";
import type { LimitedResult, SearchTask } from "./limited-search.ts";
import { type AnticipatedSearch, type ShortcutSearchReply, STATUS, take } from "./offer.ts";

/** A new thread needs about this long to load. At most one starts in each such period, so a short test starts none. */
const PERIOD_MS = 300;

/** The first search of a thread takes twice as long. So one starts only if this many searches wait for each busy thread. */
const WAITING_MIN = 2;

export interface ExtraThread extends AsyncDisposable {
  /** Returns null if only the testing thread can run this search. */
  search(task: SearchTask): Promise<LimitedResult | null>;
}

export class ExtraThreads {
  readonly channelName = `dscheck-${randomUUID()}`;
  readonly #channel = new BroadcastChannel(this.channelName);
  readonly #start: () => ExtraThread;
  readonly #countMax: () => number;
  readonly #all: ExtraThread[] = [];
  readonly #idle: ExtraThread[] = [];
  readonly #offers: AnticipatedSearch[] = [];
  #timer: NodeJS.Timeout | undefined;
  #hasEnded = false;

  /** `countMax` returns the number of extra threads that may run now. */
  constructor(start: () => ExtraThread, countMax: () => number) {
    this.#start = start;
    this.#countMax = countMax;
    this.#channel.onmessage = (event) => {
      if (this.#hasEnded) return;
      this.#offers.push(...(event as { data: AnticipatedSearch[] }).data);
      for (const thread of this.#idle.splice(0)) void this.#work(thread);
      this.#timer ??= setInterval(() => this.#startIfUseful(), PERIOD_MS);
    };
  }

  /** The testing thread must have ended. This also ends the searches that the test did not need. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#hasEnded = true;
    clearInterval(this.#timer);
    this.#channel.close();
    await Promise.all(this.#all.map((thread) => thread[Symbol.asyncDispose]()));
  }

  #startIfUseful(): void {
    // An outdated status can only start a thread needlessly.
    const waiting = this.#offers.filter(({ status }) => status[0] === STATUS.free);
    if (this.#all.length >= this.#countMax() || waiting.length < WAITING_MIN * (this.#all.length + 1)) return;
    const thread = this.#start();
    this.#all.push(thread);
    void this.#work(thread);
  }

  async #work(thread: ExtraThread): Promise<void> {
    for (let offer = this.#offers.pop(); offer !== undefined; offer = this.#offers.pop()) {
      if (!take(offer)) continue;
      // An error matters only if the test needs this search. The testing thread then repeats it, and reports the error.
      const result = await thread.search(offer.task).catch(() => null);
      if (this.#hasEnded) return;
      this.#channel.postMessage({ task: offer.task, result } satisfies ShortcutSearchReply);
      // Pairs with the wait in shared-searches.ts, which then finds the message.
      Atomics.store(offer.status, 0, STATUS.answered);
      Atomics.notify(offer.status, 0);
    }
    this.#idle.push(thread);
  }
}
