/**
 * A counterexample as TLC writes it with `-dumpTrace json FILE` (modules _JsonTrace and Json): states numbered from 1,
 * and each step as (state, action, next state). `-loadTrace json FILE` reads it for a spec with the same variables.
 *
 * As in TLC, sets become arrays and model values become their names. A function becomes an array if its domain is 1..n,
 * and otherwise an object keyed by TLA+ text. null becomes "null", like a model value. A lasso lists each state once.
 * Its last step leads back to the loop's first state; if the behaviour stutters, that is the last state itself.
 * An action's location ends where it starts, because the end is not known.
 */
import type { Itf, TraceStep, Violation } from "../../walk/trace.ts";
import { type ItfFields, listItems, mapEntries, scalarText, setMembers, tupleItems } from "../itf.ts";
import { repeats } from "../lasso.ts";
import type { RunInfo } from "../run-info.ts";

type Json = boolean | number | string | readonly Json[] | { readonly [field: string]: Json };

/** Returns the file's text, with one line for each state and each step. */
export function tlcTrace(run: RunInfo, violation: Violation): string {
  const values = new Values(run);
  const { actions, states } = counterexample(run, violation);
  const vars = Object.keys(violation.trace[0]?.state ?? {});
  const lines = (items: readonly Itf[]): string =>
    items.length === 0 ? "[]" : `[\n${items.map((item) => JSON.stringify(values.json(item))).join(",\n")}\n]`;
  return `{"counterexample":{"action":${lines(actions)},"state":${lines(states)}},"vars":${JSON.stringify(vars)}}\n`;
}

/** Returns the counterexample as a TLA+ module, as `-dumpTrace tla FILE` writes it. */
export function tlcModule(name: string, run: RunInfo, violation: Violation): string {
  const { actions, states } = counterexample(run, violation);
  const value = new Values(run).key({ action: { "#set": actions }, state: { "#set": states } });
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

class Values {
  /** The strings that stand for model values. */
  readonly #names: ReadonlySet<string>;

  constructor({ declared }: RunInfo) {
    this.#names = new Set(
      declared.notation?.modelValues ?? declared.idSets.flatMap(({ members }) => members),
    );
  }

  fields(fields: Readonly<Record<string, Itf>>): Json {
    return Object.fromEntries(Object.entries(fields).map(([field, value]) => [field, this.json(value)]));
  }

  json(value: Itf): Json {
    if (value === null) return "null";
    if (typeof value !== "object") return value;
    const items = listItems(value) ?? setMembers(value) ?? tupleItems(value);
    if (items !== null) return items.map((item) => this.json(item));
    const map = mapEntries(value);
    // A TLA+ string with the same name as a model value is stored with quotes; remove them.
    if (map === null)
      return scalarText(value as ItfFields)?.replace(/^"(\w+)"$/, "$1") ?? this.fields(value as ItfFields);
    const byNumber = [...map].sort(([a], [b]) => Number(a) - Number(b));
    if (byNumber.every(([key], at) => key === at + 1)) return byNumber.map(([, item]) => this.json(item));
    return Object.fromEntries(map.map(([key, item]) => [this.key(key), this.json(item)]));
  }

  /** Formats a function's key: a string as it is, any other value as TLA+ text. */
  key(value: Itf): string {
    return typeof value === "string" ? value : this.#tla(value);
  }

  #tla(value: Itf): string {
    if (value === null) return "null";
    if (typeof value === "boolean") return value ? "TRUE" : "FALSE";
    if (typeof value === "number") return String(value);
    if (typeof value === "string") return this.#names.has(value) ? value : JSON.stringify(value);
    const items = listItems(value) ?? tupleItems(value);
    if (items !== null) return items.length === 0 ? "<<>>" : `<<${this.#all(items)}>>`;
    const set = setMembers(value);
    if (set !== null) return `{${this.#all(set)}}`;
    const map = mapEntries(value);
    if (map !== null)
      return map.length === 0
        ? "<<>>"
        : `(${map.map(([key, item]) => `${this.#tla(key)} :> ${this.#tla(item)}`).join(" @@ ")})`;
    const scalar = scalarText(value as ItfFields);
    if (scalar !== null) return scalar;
    const fields = Object.entries(value).map(([field, item]) => `${field} |-> ${this.#tla(item as Itf)}`);
    return `[${fields.join(", ")}]`;
  }

  #all(items: readonly Itf[]): string {
    return items.map((item) => this.#tla(item)).join(", ");
  }
}
