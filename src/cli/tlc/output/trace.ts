/** A counterexample as TLC prints it. States are numbered from 1. */

import type { Place, TraceStep, Violation } from "../../../engine/step/trace.ts";
import { format } from "../../../report/itf.ts";
import { CODE, error, info, type OutputStyle, rangeText, type TlcMessage } from "./message.ts";

export function traceMessages(
  { trace, ending, kind }: Violation,
  { isTool, variables }: OutputStyle,
): TlcMessage[] {
  if (variables === "none" || trace.length === 0) return [];
  // Like TLC, show the whole state that violates a safety property, or both states of such a step.
  const wholeCount = ending !== undefined ? 0 : kind === "step" ? 2 : 1;
  const states = trace.map((step, at) => {
    const isWhole = variables === "all" || at >= trace.length - wholeCount;
    const lines = stateLines(step, isWhole ? undefined : trace[at - 1]);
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

function state(code: number, lines: readonly string[]): TlcMessage {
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
  return action === null ? "<Initial predicate>" : actionLabel(withTightArguments(action), location);
}

/** TLC puts no space between the arguments of a call, but keeps those inside an argument: `A(n1,{n1, n2})`. */
function withTightArguments(call: string): string {
  let depth = 0;
  return call.replace(/"(?:[^"\\]|\\.)*"|<<|>>|[()[\]{}]|, /g, (token) => {
    if (["<<", "(", "[", "{"].includes(token)) depth++;
    if ([">>", ")", "]", "}"].includes(token)) depth--;
    return token === ", " && depth === 1 ? "," : token;
  });
}

/** Formats a call such as `Send(n1)` with its location. Editors accept only a plain name, without an instance's. */
export function actionLabel(call: string, location: Place | null): string {
  const plain = /^(?:\w+!)*(\w+(?:\(.*\))?)$/s.exec(call)?.[1] ?? "Action";
  return location === null ? `<${plain}>` : `<${plain} ${rangeText(location)}>`;
}
