/** The lines of TLC's output that scripts search for. With `-tool`, each line is framed with TLC's message code. */
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { format } from "../../report/itf.ts";
import { inNotation } from "../../report/notation.ts";
import { isComplete } from "../../report/run-info.ts";
import type { ItfState, Violation } from "../../walk/trace.ts";

/** TLC's message code, the text, and the severity: 0 for information, 1 for an error, 4 for a state. */
type Message = readonly [code: number, text: string, severity?: number];

export function closingLines({ run, result, report }: FinishedRun, isFramed: boolean): string {
  const { generated, distinct, queued, depth } = result.states;
  const messages: Message[] = result.violations.flatMap((violation) => [
    errorOf(violation),
    ...(isFramed ? inNotation(run, () => statesOf(violation)) : []),
  ]);
  if (result.failure !== null) messages.push([1000, result.failure.message, 1]);
  if (isComplete(result) && report.exitCode === 0 && messages.length === 0)
    messages.push([2193, "Model checking completed. No error has been found."]);
  if (result.sampled !== undefined) messages.push([2210, `The number of states generated: ${generated}`]);
  else
    messages.push([
      2199,
      `${generated} states generated, ${distinct} distinct states found, ${queued} states left on queue.`,
    ]);
  if (isComplete(result) && queued === 0)
    messages.push([
      2194,
      `The depth of the complete state graph search is ${generated === 0 ? 0 : depth + 1}.`,
    ]);
  const lines = messages.map(([code, text, severity = 0]) =>
    isFramed
      ? `@!@!@STARTMSG ${code}:${severity} @!@!@\n${text}\n@!@!@ENDMSG ${code} @!@!@\n`
      : `${severity === 1 ? "Error: " : ""}${text}\n`,
  );
  return `\n${lines.join("")}`;
}

function errorOf({ kind, property, trace, isInitial, message }: Violation): Message {
  if (isInitial === true) return [2108, `Property ${property} is violated by the initial state.`, 1];
  if (kind === "invariant" && trace.length === 1)
    return [2107, `Invariant ${property} is violated by the initial state.`, 1];
  if (kind === "invariant") return [2110, `Invariant ${property} is violated.`, 1];
  if (kind === "step") return [2112, `Action property ${property} is violated.`, 1];
  if (kind === "temporal") return [2116, `Temporal property ${property} was violated.`, 1];
  if (kind === "deadlock") return [2114, "Deadlock reached.", 1];
  return [kind === "assertion" ? 2132 : 1000, `${property}: ${message}`, 1];
}

function statesOf({ trace, ending }: Violation): Message[] {
  const states = trace.map(
    ({ step, action, state, alias }): Message => [
      2217,
      `${step + 1}: <${action ?? "Initial predicate"}>\n${stateText(alias ?? state)}\n`,
      4,
    ],
  );
  if (ending === undefined) return states;
  if (ending.loopTo === trace.length - 1) return [...states, [2218, `${trace.length + 1}: Stuttering`, 4]];
  return [
    ...states.slice(0, -1),
    [2122, `${ending.loopTo + 1}: Back to state: <${trace.at(-1)!.action}>`, 4],
  ];
}

function stateText(state: ItfState): string {
  const lines = Object.entries(state).map(([name, value]) => `${name} = ${format(value)}`);
  return lines.length === 1 ? lines[0] : lines.map((line) => `/\\ ${line}`).join("\n");
}
