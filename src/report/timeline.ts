/** The clients' operations in a trace (`m.linearizable`), as sentences and as the rows of a timeline. */
import type { OperationEvent, TraceStep } from "../engine/step/trace.ts";
import { format, recordFields } from "./itf.ts";

/** One operation. `from` and `to` are the positions of its call and its end among the events of the timeline. */
export interface OperationSpan {
  readonly from: number;
  to: number;
  /** The last event of the operation; its call if the operation is still open. */
  last: OperationEvent;
}

/** Returns the step of each event, and the operations. If `property` has a history of its own, omits all others. */
export function timelineOf(
  trace: readonly TraceStep[],
  property = "",
): { steps: number[]; spans: OperationSpan[] } {
  const all = trace.flatMap(({ step, operations = [] }) => operations.map((event) => ({ step, event })));
  const own = all.filter(({ event }) => event.property === property);
  const events = (own.length > 0 ? own : all).filter(({ event }) => event.operation !== undefined);
  const spans: OperationSpan[] = [];
  const open = new Map<string, OperationSpan>();
  for (const [at, { event: last }] of events.entries()) {
    const key = JSON.stringify([last.property, last.client]);
    // The call is missing if it came before the trace starts.
    if (last.does === "call" || !open.has(key)) {
      spans.push({ from: last.does === "call" ? at : -1, to: events.length, last });
      open.set(key, spans.at(-1)!);
    }
    if (last.does !== "call") Object.assign(open.get(key)!, { to: at, last });
  }
  return { steps: events.map(({ step }) => step), spans };
}

/** Returns a text such as `read`, `write(v1)` or `cas(expected: 1, value: 2)`. */
export function operationText({ operation = "no call" }: OperationEvent): string {
  const { type, ...rest } = recordFields(operation) ?? {};
  if (typeof type !== "string") return format(operation);
  const values = Object.values(rest);
  if (values.length === 0) return format(type);
  return `${format(type)}(${values.length === 1 ? format(values[0]) : format(rest).slice(1, -1)})`;
}

/** Says how an operation ended, and why that has no linearization if it has none. */
export function outcomeText({ does, result = null, possible }: OperationEvent): string {
  if (does === "call") return "is still open";
  if (does === "timesOut") return "times out";
  if (does === "fails") return `fails${possible ? ", but an earlier result requires its effect" : ""}`;
  if (possible?.length === 0) return `returns ${format(result)}, but cannot have taken effect`;
  const instead = possible && `, but only ${possible.map(format).join(" or ")} is possible`;
  const isAlike = possible?.some((one) => format(one) === format(result));
  return `returns ${format(result)}${instead ?? ""}${isAlike ? ", with another type" : ""}`;
}

/** Returns a text such as `c1 calls read` or `read of c1 returns v1`. */
export function eventText(event: OperationEvent): string {
  const [client, operation] = [format(event.client), operationText(event)];
  return event.does === "call"
    ? `${client} calls ${operation}`
    : `${operation} of ${client} ${outcomeText(event)}`;
}
