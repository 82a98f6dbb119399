/** Implements `passingTraces()`. */
import type { PassingTrace, PassingTraces, TraceOptions } from "./api.ts";
import { keyOf } from "./keys.ts";
import { PlainStepConverter, plainInitial } from "./plain-data.ts";
import { requestOf } from "./request.ts";
import { TraceSource } from "./trace-source.ts";

export async function collectTraces(spec: string | URL, options: TraceOptions): Promise<PassingTraces> {
  const request = requestOf("passingTraces", spec, options);
  await using source = new TraceSource();
  await source.open(request);
  const plain = new PlainStepConverter();
  const traces: PassingTrace[] = [];
  for await (const trace of source.traces()) {
    const { events, states } = trace;
    const steps = events.map((event, at) => plain.stepOf(event, states[at + 1]));
    traces.push({ key: keyOf(trace), initial: plainInitial(states[0]), steps });
  }
  return { traces, missed: source.missed };
}
