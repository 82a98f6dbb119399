/** Gets traces from the spec's thread (generate/thread.ts). Runs in the test's thread. */
import { SpecThread } from "../../check/load/spec-thread.ts";
import type { Missed } from "./api.ts";
import type { ItfTrace, TraceRequest } from "./transferred.ts";
import { CALL_SECONDS_MAX } from "./walk-settings.ts";

export class TraceSource implements AsyncDisposable {
  /** Set once `traces` has ended. */
  missed: Missed = { actions: [], goals: [], guards: [] };
  readonly #thread = new SpecThread<typeof import("./generate/thread.ts")>(
    new URL("./generate/thread.js", import.meta.url),
    { limits: { callSecondsMax: CALL_SECONDS_MAX } },
  );

  /** Loads the spec. Call this first. */
  async open(request: TraceRequest): Promise<void> {
    await this.#thread.call("open", request);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#thread[Symbol.asyncDispose]();
  }

  async *traces(): AsyncGenerator<ItfTrace> {
    for (;;) {
      const { traces, missed } = await this.#thread.call("nextBatch");
      yield* traces;
      if (missed === null) continue;
      this.missed = missed;
      return;
    }
  }

  /** Returns the trace of a guide, up to its first step that the spec cannot take; null if no such initial state exists. */
  traceOf(guide: string): Promise<ItfTrace | null> {
    return this.#thread.call("traceOf", guide);
  }

  /** Follows a trace without some steps, and skips the steps that have needed them. Returns null if the spec fails. */
  without({ guide }: ItfTrace, removed: readonly number[]): Promise<ItfTrace | null> {
    return this.#thread.call("traceWithout", guide, removed);
  }
}
