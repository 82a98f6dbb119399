/** A counterexample as TLC prints it. States are numbered from 1. */
import { format } from "../../../report/itf.ts";
import type { Place, TraceStep, Violation } from "../../../step/trace.ts";
import { CODE, error, info, type Message, type OutputStyle, rangeText } from "./message.ts";

export function traceMessages({ trace, ending }: Violation, { isTool, variables }: OutputStyle): Message[] {
  if (variables === "none" || trace.length === 0) return [];
  const states = trace.map((step, at) => {
    const lines = stateLines(step, variables === "changed" ? trace[at - 1] : undefined);
    return state(CODE.state, [`${at + 1}: ${stepLabel(step)}`, ...lines, ""]);
  });
  if (ending === undefined) return [error(CODE.behavior, "The behavior up to this point is:"), ...states];
  const heading = error(CODE.lasso, "The following behavior constitutes a counter-example:", "");
  if (ending.loopTo === trace.length - 1)
    return [heading, ...states, state(CODE.stuttering, [`${trace.length + 1}: Stuttering`])];
  const label = stepLabel(trace.at(-1)!);
  const back = isTool
    ? state(CODE.backToState, [`${ending.loopTo + 1}: Back to state: ${label}`, ""])
    : info(CODE.backToState, `Back to state ${ending.loopTo + 1}: ${label}`, "");
  return [heading, ...states.slice(0, -1), back];
}

function state(code: number, lines: readonly string[]): Message {
  return { code, severity: "state", lines };
}

/** Returns a line for each variable. With `before`, omits the variables that have the same value there. */
export function stateLines(step: TraceStep, before?: TraceStep): string[] {
  const entries = Object.entries(step.alias ?? step.state);
  const bullet = entries.length === 1 ? "" : "/\\ ";
  const unchanged = new Set(before && stateLines(before));
  return entries
    .map(([name, value]) => `${bullet}${name} = ${format(value)}`)
    .filter((line) => !unchanged.has(line));
}

function stepLabel({ action, location }: TraceStep): string {
  return action === null ? "<Initial predicate>" : actionLabel(action, location);
}

/** Formats a call such as `Send(n1)` with its location. Editors accept only a plain name, without an instance's. */
export function actionLabel(call: string, location: Place | null): string {
  const plain = /^(?:\w+!)*(\w+(?:\(.*\))?)$/s.exec(call)?.[1] ?? "Action";
  return location === null ? `<${plain}>` : `<${plain} ${rangeText(location)}>`;
}
