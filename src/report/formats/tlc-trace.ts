/**
 * A counterexample as TLC writes it with `-dumpTrace json FILE` (modules _JsonTrace and Json): states numbered from 1,
 * and each step as (state, action, next state). `-loadTrace json FILE` reads it for a spec with the same variables.
 *
 * As in TLC, sets become arrays and model values become their names. A function becomes an array if its domain is 1..n,
 * and otherwise an object keyed by TLA+ text. null becomes "null", like a model value. A lasso lists each state once.
 * Its last step leads back to the loop's first state; if the behaviour stutters, that is the last state itself.
 * An action's location ends where it starts, because the end is not known.
 */
import type { Itf, TraceStep, Violation } from "../../engine/step/trace.ts";
import {
  formatTla,
  type ItfFields,
  listItems,
  mapEntries,
  scalarText,
  setMembers,
  tupleItems,
} from "../itf.ts";
import { repeats } from "../lasso.ts";
import type { RunInfo } from "../run-info.ts";

/** Returns the file's text, with one line for each state and each step. */
export function tlcTrace(run: RunInfo, violation: Violation): string {
  const { actions, states } = counterexample(run, violation);
  const vars = Object.keys(violation.trace[0]?.state ?? {});
  const lines = (items: readonly Itf[]): string =>
    items.length === 0 ? "[]" : `[\n${items.map((item) => JSON.stringify(jsonOf(item, run))).join(",\n")}\n]`;
  return `{"counterexample":{"action":${lines(actions)},"state":${lines(states)}},"vars":${JSON.stringify(vars)}}\n`;
}

/** Returns the counterexample as a TLA+ module, as `-dumpTrace tla FILE` writes it. */
export function tlcModule(name: string, run: RunInfo, violation: Violation): string {
  const { actions, states } = counterexample(run, violation);
  const value = tlaText({ action: { "#set": actions }, state: { "#set": states } }, run);
  return `---- MODULE ${name} ----\nLOCAL INSTANCE TLC\n\nCounterExample == \n\t${value}\n\n====\n`;
}

function counterexample(run: RunInfo, { trace, ending }: Violation): { actions: Itf[]; states: Itf[] } {
  const last = trace.length - 1;
  const isLoop = ending !== undefined && repeats(ending, last);
  const distinct = isLoop ? trace.slice(0, -1) : trace;
  const states = distinct.map((step): Itf => [step.step + 1, step.alias ?? step.state]);
  const actions = trace.slice(1).map((step, at): Itf => {
    return [states[at]!, actionOf(step, run), states[at + 1] ?? states[ending!.loopTo]!];
  });
  if (ending !== undefined && !isLoop)
    actions.push([states[last]!, actionOf(trace[last], run), states[last]!]);
  return { actions, states };
}

function actionOf(step: TraceStep, run: RunInfo): Itf {
  const { location } = step;
  const [line, column] = location === null ? [0, 0] : [location.line, location.column];
  const module = location === null ? "--unknown--" : (/(\w+)\.tla$/.exec(location.file)?.[1] ?? run.spec);
  const parameters = Object.keys(step.arguments);
  return {
    name: step.actionName ?? "",
    location: { beginLine: line, beginColumn: column, endLine: line, endColumn: column, module },
    ...(parameters.length === 0 ? {} : { context: step.arguments, parameters }),
  };
}

function jsonOf(value: Itf, run: RunInfo): unknown {
  if (value === null) return "null";
  if (typeof value !== "object") return value;
  const items = listItems(value) ?? setMembers(value) ?? tupleItems(value);
  if (items !== null) return items.map((item) => jsonOf(item, run));
  const scalar = scalarText(value as ItfFields);
  // A TLA+ string with the same name as a model value is stored with quotes; remove them.
  if (scalar !== null) return scalar.replace(/^"(\w+)"$/, "$1");
  const map = mapEntries(value);
  const byNumber = map?.toSorted(([a], [b]) => Number(a) - Number(b));
  if (byNumber?.every(([key], at) => key === at + 1)) return byNumber.map(([, item]) => jsonOf(item, run));
  const keyText = (key: Itf): string => (typeof key === "string" ? key : tlaText(key, run));
  const entries = map ?? Object.entries(value as ItfFields);
  return Object.fromEntries(entries.map(([key, item]) => [keyText(key), jsonOf(item, run)]));
}

/** Formats a value as TLA+ text. The ids of a TypeScript spec become model values. */
function tlaText(value: Itf, { declared }: RunInfo): string {
  const notation = declared.notation ?? { modelValues: declared.idSets.flatMap(({ members }) => members) };
  return formatTla(value, notation, "null");
}
