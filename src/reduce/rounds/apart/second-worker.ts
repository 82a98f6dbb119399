/** The second worker of a search for any number of rounds, and the first worker's link to it. */
import { BroadcastChannel, type MessagePort, receiveMessageOnPort, threadId } from "node:worker_threads";
import { specScope } from "../../../base/spec-scope.ts";
import { REDUCE } from "../../../search/methods/reduce-control.ts";
import type { SearchOptions } from "../../../search/options.ts";
import type { Model } from "../../../spec/model/model.ts";
import { type SentCase, Tester } from "./tester.ts";

/** With more cases waiting, the first worker tests the next one itself. So it never waits long at the end. */
const WAITING_MAX = 300;

const WAIT_MS = 5;

function channelTo(thread: number): BroadcastChannel {
  const channel = new BroadcastChannel(`dscheck tests ${thread}`);
  channel.unref();
  specScope.defer(() => channel.close());
  return channel;
}

/** The program of the second worker: tests the cases that it gets, until the first worker dismisses it. */
export function testSentCases(model: Model, options: SearchOptions, control: Int32Array): void {
  const tester = new Tester(model, options);
  // The function that receives also takes a BroadcastChannel, which its declared type lacks.
  const port = channelTo(threadId) as unknown as MessagePort;
  // Pairs with the load in `offer`. The channel is open, so it misses no case.
  Atomics.store(control, REDUCE.testerThread, threadId);
  // The load and the wait pair with the store in `dismiss`.
  while (Atomics.load(control, REDUCE.isTesterDismissed) === 0) {
    const next = receiveMessageOnPort(port);
    if (next === undefined) Atomics.wait(control, REDUCE.isTesterDismissed, 0, WAIT_MS);
    // Pairs with the loads in SecondWorker. Only a pass counts as an answer, so no failure can be overlooked.
    else Atomics.add(control, tester.passes(next.message) ? REDUCE.testsPassed : REDUCE.testsFailed, 1);
  }
}

/** All loads pair with the writes in `testSentCases`. */
export class SecondWorker {
  readonly #control: Int32Array;
  #channel: BroadcastChannel | null = null;
  #sentCount = 0;

  constructor(control: Int32Array) {
    this.#control = control;
  }

  get hasFailed(): boolean {
    return Atomics.load(this.#control, REDUCE.testsFailed) > 0;
  }

  /** The cases that it has taken, and that have not passed. */
  get openCount(): number {
    return this.#sentCount - Atomics.load(this.#control, REDUCE.testsPassed);
  }

  /** Returns false if there is no such worker yet, or if it has enough to do. */
  offer(sent: SentCase): boolean {
    const thread = Atomics.load(this.#control, REDUCE.testerThread);
    if (thread === 0 || this.openCount >= WAITING_MAX) return false;
    this.#channel ??= channelTo(thread);
    this.#channel.postMessage(sent);
    this.#sentCount++;
    return true;
  }

  waitBriefly(): void {
    Atomics.wait(this.#control, REDUCE.testsFailed, 0, WAIT_MS);
  }

  dismiss(): void {
    Atomics.store(this.#control, REDUCE.isTesterDismissed, 1);
  }
}
