/** Gets traces from the spec's thread (generate/thread.ts). Runs in the test's thread. */
import { SpecThread } from "../../check/load/spec-thread.ts";
import type { Missed } from "./api.ts";
import type { ItfTrace, TraceRequest } from "./transferred.ts";
import { CALL_SECONDS_MAX } from "./walk-settings.ts";

type Generating = SpecThread<typeof import("./generate/thread.ts")>;

export class TraceSource {
  /** Set once `traces` has ended. */
  missed: Missed = { actions: [], goals: [], guards: [] };
  readonly #thread: Generating;

  constructor(thread: Generating) {
    this.#thread = thread;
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

/** Loads the spec in a thread, and ends the thread when `use` has ended. */
export async function withTraceSource<Result>(
  request: TraceRequest,
  use: (source: TraceSource) => Promise<Result>,
): Promise<Result> {
  const thread: Generating = new SpecThread(new URL("./generate/thread.js", import.meta.url), {
    limits: { callSecondsMax: CALL_SECONDS_MAX },
  });
  try {
    await thread.call("open", request);
    return await use(new TraceSource(thread));
  } finally {
    await thread.end();
  }
}
