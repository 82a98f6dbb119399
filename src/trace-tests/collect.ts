/** Implements `passingTraces()`. */
import type { PassingTrace, PassingTraces, TraceOptions } from "./api.ts";
import { PlainSteps, plainInitial } from "./plain-data.ts";
import { requestOf } from "./request.ts";
import { withTraceSource } from "./trace-source.ts";

export function collectTraces(spec: string | URL, options: TraceOptions): Promise<PassingTraces> {
  return withTraceSource(requestOf("passingTraces", spec, options), async (source) => {
    const plain = new PlainSteps();
    const traces: PassingTrace[] = [];
    for await (const { key, events, states } of source.traces()) {
      const steps = events.map((event, at) => plain.stepOf(event, states[at + 1]));
      traces.push({ key, initial: plainInitial(states[0]), steps });
    }
    return { traces, missed: source.missed };
  });
}
