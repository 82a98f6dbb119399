/**
 * A trace as a scenario file. An ambiguous step gets its arguments or a choice number. The violation becomes the
 * `expect` line. All parameters are written out, so that the trace stays the same when a default changes.
 */
import { type Itf, meaningOf, type TraceStep, type Violation } from "../../engine/step/trace.ts";
import { claimOf } from "../claim.ts";
import { recordFields } from "../itf.ts";
import { deliveredIn } from "../library.ts";
import { inNotation } from "../notation.ts";
import type { RunInfo } from "../run-info.ts";
import { headline } from "../text/headline.ts";
import { choiceFields, comment, literal } from "./literals.ts";

export function scenarioFile(run: RunInfo, violation: Violation, specPath: string): string {
  const { kind, property, trace, ending } = violation;
  const meaning = meaningOf(violation, run.meanings);
  const place = trace[0]?.choice?.place ?? null;
  const claim = claimOf(kind, property);
  const parameters = Object.entries(run.parameters);
  const lines = [
    ...[
      inNotation(run, () => headline(violation)),
      ...(meaning === "" ? [] : [meaning]),
      ...(ending === undefined
        ? []
        : ["Replaying this file shows the counterexample, but does not check the temporal property."]),
      `From: ${run.command}`,
    ].map((text) => comment("#", text)),
    `spec: ${scalar(specPath)}`,
    ...Object.entries(run.files ?? {}).map(([name, paths]) => `${name}: ${flow(paths)}`),
    ...(parameters.length === 0
      ? []
      : ["parameters:", ...parameters.map(([name, value]) => `  ${scalar(name)}: ${flow(value)}`)]),
    ...(place === null ? [] : [`initial: ${place}`]),
    ...(trace.length === 1
      ? ["steps: []"]
      : ["steps:", ...inNotation(run, () => trace.slice(1).flatMap(stepLines))]),
    ...(claim === null ? [] : [`expect: ${scalar(claim)}`]),
  ];
  return `${lines.join("\n")}\n`;
}

function stepLines(step: TraceStep): string[] {
  const { action, choice } = step;
  const text = scalar(action ?? "");
  const delivered = deliveredIn(step);
  if (delivered !== null) {
    // The fields are only a comment, so that the scenario still fits a repaired library that sends other numbers.
    const { message = {}, ...others } = choice === null ? {} : choiceFields(choice);
    const typed = choice?.place == null ? { type: delivered.type, ...recordFields(message) } : message;
    const about = choice?.place == null ? delivered.fields : `${delivered.type} ${delivered.fields}`;
    return [
      `  - action: ${text}`,
      `    message: ${flow(typed)}${about === "" ? "" : comment(" #", about)}`,
      ...Object.entries(others).map(([name, value]) => `    ${name}: ${flow(value)}`),
    ];
  }
  if (choice === null) return [`  - ${text}`];
  const fields = Object.entries(choiceFields(choice)).map(([name, value]) => `    ${name}: ${flow(value)}`);
  return [`  - action: ${text}`, ...fields];
}

/** Formats a value in YAML's flow style: like JSON on one line, but plain words are not quoted. */
export function flow(value: Itf): string {
  return literal(value, word, word);
}

const OTHERWISE = /^(?:true|false|null|yes|no|on|off|y|n)$/i;

function word(text: string): string {
  return /^[A-Za-z_][\w-]*$/.test(text) && !OTHERWISE.test(text) ? text : JSON.stringify(text);
}

/** Formats a string as a YAML scalar that fills the rest of its line. Quotes it only if needed. */
function scalar(text: string): string {
  return /^[A-Za-z_.][\w./-]*(?:\([\w>, -]*\)|:[A-Za-z_]\w*)?$/.test(text) && !OTHERWISE.test(text)
    ? text
    : JSON.stringify(text);
}
