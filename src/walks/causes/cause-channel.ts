/**
 * Lets the workers of a continuing batch tell each other which failures they have traced. A worker that misses a
 * message, because it starts late, only traces that failure again.
 */
import { BroadcastChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import { specScope } from "../../base/spec-scope.ts";
import type { CausedFailure } from "./traced.ts";

export class CauseChannel {
  readonly #channel: BroadcastChannel;

  constructor(name: string) {
    this.#channel = new BroadcastChannel(name);
    this.#channel.unref();
    specScope.defer(() => this.#channel.close());
  }

  send(caused: CausedFailure): void {
    this.#channel.postMessage(caused);
  }

  /** Returns what the other workers have sent since the last call. */
  *received(): Generator<CausedFailure> {
    for (;;) {
      // The function also takes a BroadcastChannel, which its declared type lacks.
      const next = receiveMessageOnPort(this.#channel as unknown as MessagePort);
      if (next === undefined) return;
      yield next.message as CausedFailure;
    }
  }
}
