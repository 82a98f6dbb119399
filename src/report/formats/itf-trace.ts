/**
 * A counterexample or a walk in the Informal Trace Format (Apalache ADR-015, https://apalache-mc.org/docs/adr/015adr-trace.html),
 * with the two `mbt::` variables that Quint adds for model-based testing.
 *
 * ITF has no null, no fractions and no field names that begin with #, and writes every integer as {"#bigint": "1"}. So
 * null becomes Quint's None, a fraction becomes #unserializable, and a record with such a field becomes a #map.
 *
 * `mbt::actionTaken` is `init` in the first state. `mbt::nondetPicks` has the step's arguments as Some, and those of the
 * trace's other steps as None. `#meta` holds only strings, so the `operations` of a state are JSON text.
 */
import type { Itf, TraceStep, Violation } from "../../engine/step/trace.ts";
import type { ItfFields } from "../itf.ts";
import type { RunInfo } from "../run-info.ts";

/** Returns the file's text. It has no date or host name, so the same counterexample always gives the same text. */
export function itfTrace(run: RunInfo, violation: Violation): string {
  const { trace, ending, property, instance, kind } = violation;
  const status = kind === "scenario" ? "ok" : "violation";
  const outcome = { status, property: property + instance, name: property, kind };
  return itfFile(run, trace, outcome, ending);
}

/** Like `itfTrace`, for a trace that violates nothing. Quint gives such a trace the same status. */
export function itfOfWalk(run: RunInfo, trace: readonly TraceStep[]): string {
  return itfFile(run, trace, { status: "ok" }, undefined);
}

function itfFile(
  run: RunInfo,
  trace: readonly TraceStep[],
  outcome: Readonly<Record<string, string>>,
  ending: Violation["ending"],
): string {
  const vars = Object.keys(trace[0]?.state ?? {});
  const picks = [...new Set(trace.flatMap((step) => Object.keys(step.arguments)))];
  const document = {
    // All values in #meta must be strings, because the itf-rs parser accepts nothing else there.
    "#meta": {
      format: "ITF",
      "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
      source: run.file,
      ...Object.fromEntries(
        Object.entries(run.files ?? {}).map(([name, paths]) => [name, [paths].flat().join("\n")]),
      ),
      description: `Created by dscheck ${run.version}: ${run.command}`,
      ...outcome,
      // ITF's `params` would need extra fields in the first state, but parsers expect the same fields in every state.
      parameters: Object.entries(run.parameters)
        .map(([name, value]) => `${name}=${value}`)
        .join(" "),
      dscheck: run.version,
    },
    vars: [...vars, ACTION_TAKEN, NONDET_PICKS],
    states: trace.map((step) => stateOf(step, picks)),
    // `loop` is the index of the state after the loop's first step. That is `loopTo + 1`, because the trace already
    // ends with a repeat of state `loopTo`. If the behaviour stutters, `loop` is the index of the last state.
    ...(ending === undefined ? {} : { loop: Math.min(ending.loopTo + 1, trace.length - 1) }),
  };
  return `${text(document, 0)}\n`;
}

const ACTION_TAKEN = "mbt::actionTaken";
const NONDET_PICKS = "mbt::nondetPicks";
export const NONE: Itf = { tag: "None", value: { "#tup": [] } };

function stateOf(step: TraceStep, picks: readonly string[]): Readonly<Record<string, unknown>> {
  const values = Object.entries(step.state).map(([name, value]) => [name, toStandard(value)]);
  const picked = picks.map((name): [string, Itf] => {
    const value = Object.hasOwn(step.arguments, name) ? step.arguments[name] : undefined;
    return [name, value === undefined ? NONE : { tag: "Some", value: toStandard(value) }];
  });
  return {
    "#meta": { index: step.step, ...(step.operations && { operations: JSON.stringify(step.operations) }) },
    ...Object.fromEntries(values),
    [ACTION_TAKEN]: step.actionName ?? "init",
    [NONDET_PICKS]: record(picked),
  };
}

/** Converts a value from dscheck's JSON encoding to strict ADR-015. */
export function toStandard(value: Itf): Itf {
  if (value === null) return NONE;
  if (typeof value === "number")
    return Number.isInteger(value)
      ? { "#bigint": BigInt(value).toString() }
      : { "#unserializable": String(value) };
  if (typeof value !== "object") return value;
  if (Array.isArray(value)) return value.map(toStandard);
  // The entries of a map are arrays, so they are converted like the members of a set or a tuple.
  for (const tag of ["#map", "#set", "#tup"]) {
    const items = (value as ItfFields)[tag];
    if (Array.isArray(items)) return { [tag]: items.map(toStandard) };
  }
  const fields = Object.entries(value as ItfFields);
  const [first] = fields;
  if (fields.length === 1 && (first[0] === "#bigint" || first[0] === "#unserializable")) return value;
  return record(fields.map(([field, item]) => [field, toStandard(item)]));
}

function record(fields: readonly (readonly [string, Itf])[]): Itf {
  return fields.some(([field]) => field.startsWith("#")) ? { "#map": fields } : Object.fromEntries(fields);
}

/** Pretty-prints JSON, with each value on one line if it fits. */
function text(value: unknown, depth: number): string {
  const short = JSON.stringify(value, null, 1)
    .replaceAll(/(?<=\[)\n\s*|\n\s*(?=\])/g, "")
    .replaceAll(/\n\s*/g, " ");
  if (typeof value !== "object" || value === null || short.length + 2 * depth <= 100) return short;
  const inner = "  ".repeat(depth + 1);
  const lines = Array.isArray(value)
    ? value.map((item) => inner + text(item, depth + 1))
    : Object.entries(value).map(([key, item]) => `${inner}${JSON.stringify(key)}: ${text(item, depth + 1)}`);
  const [open, close] = Array.isArray(value) ? ["[", "]"] : ["{", "}"];
  return `${open}\n${lines.join(",\n")}\n${"  ".repeat(depth)}${close}`;
}
