/** Describes the problems of a log in words, for the terminal, SARIF, annotations and the viewer. */

import { grouped, plural } from "../../base/text/layout.ts";
import type { Itf, Place } from "../../engine/step/trace.ts";
import type {
  BrokenProperty,
  LogMismatch,
  LogPlace,
  LogResult,
  SpecValue,
  StepAt,
  WrongValue,
} from "../../real-code/conform/result.ts";
import { format } from "../../report/itf.ts";

type Row = readonly [label: string, text: string];

export interface LogFinding {
  /** The SARIF rule id. */
  readonly rule: string;
  readonly level: "error" | "warning";
  readonly at: LogPlace;
  readonly title: string;
  readonly rows: readonly Row[];
  /** The related position in the spec, if any. */
  readonly location: Place | null;
}

/** Limits for the text of a finding. The JSON report is not shortened. */
const VALUE_LENGTH_MAX = 160;
const LINE_LENGTH_MAX = 400;
const ROWS_MAX = 8;

export function findingsOf(log: LogResult): LogFinding[] {
  const { verdict, error, violation, mismatches, widest } = log;
  const found = [
    ...(mismatches.length === 0 ? [] : [mismatchFinding(log)]),
    ...(violation === null ? [] : [violationFinding(violation, log)]),
  ];
  if (error === null) return found;
  const rows: Row[] =
    widest.at === null
      ? []
      : [["peak", `${plural(widest.states, "possible state")} at ${lineText(widest.at, error)}`]];
  const rule = verdict === "stopped" ? "dscheck/no-verdict" : "dscheck/not-checked";
  return [
    { rule, level: "error", at: error, title: error.message, rows, location: null },
    ...found.map(
      (one): LogFinding => ({ ...one, level: "warning", title: `in the behaviours explored, ${one.title}` }),
    ),
  ];
}

export function sentencesOf({ title, rows }: LogFinding): string[] {
  return [title, ...rows.map(([label, text]) => `${label}: ${text}`)];
}

function mismatchFinding({ mismatches, lines, frontier }: LogResult): LogFinding {
  const [first, ...others] = mismatches as [LogMismatch, ...LogMismatch[]];
  const { cause, differences, conditions, reads, assumed, enabled, location } = first;
  const hasGuard = cause === "guard" && conditions.at(-1)?.refuses === true;
  const isOfState = (what: string): boolean =>
    (cause === "state" || cause === "result") && !/^sends(\.|$)/.test(what);
  const rows: Row[] = [
    ["logged", cut(first.text, LINE_LENGTH_MAX)],
    ["reason", first.reason + (hasGuard ? "" : placeText(location))],
    ...rowsOf("differs", differences, (one) =>
      isOfState(one.what)
        ? `${differenceText(one)}, ${writtenText(one.written, first)}`
        : differenceText(one),
    ),
    ...rowsOf(hasGuard ? "guard" : "condition", conditions, conditionText),
    ...readRows(reads, first),
    ...(assumed.length === 0 ? [] : [["assumed", `${some(assumed).join(", ")} (not logged)`] as const]),
    ["enabled", enabled.length === 0 ? "no step" : some(enabled).join(", ")],
    ...rowsOf("blocked", others, blockedText),
    [
      "so far",
      `the spec explains ${plural(lines, "log line")}; at that point, the spec has ${plural(frontier, "possible state")}`,
    ],
  ];
  return {
    rule: "dscheck/mismatch",
    level: "error",
    at: first,
    title: `the spec does not explain the event ${first.event}`,
    rows,
    location,
  };
}

function violationFinding(violation: BrokenProperty, { files }: LogResult): LogFinding {
  const { kind, property, instance, meaning, explanation, location, step, reads } = violation;
  const at = step ?? { file: files[0], line: 1 };
  const by =
    step === null
      ? "in the initial state"
      : `by ${step.action}${step.unseen ? ", an unlogged step before this line" : ""}`;
  return {
    rule: property,
    level: "error",
    at,
    title: `${kind === "step" ? "step property" : kind} ${property}${instance} is violated ${by}`,
    rows: [
      ["property", (meaning || property) + placeText(location)],
      ...readRows(reads, at),
      ...(explanation === undefined ? [] : [["because", explanation] as const]),
    ],
    location,
  };
}

function differenceText({ what, logged, spec }: WrongValue): string {
  return `${what}: the log has ${valueText(logged)}, the spec has ${valueText(spec)}`;
}

function conditionText({ text, value, location }: LogMismatch["conditions"][number]): string {
  return `${cut(text, VALUE_LENGTH_MAX)} is ${value}${placeText(location)}`;
}

function blockedText({ file, line, reason, differences }: LogMismatch): string {
  return [`${file}:${line}`, reason, ...differences.slice(0, 1).map(differenceText)].join(": ");
}

function readRows(reads: readonly SpecValue[], here: LogPlace): Row[] {
  return rowsOf(
    "read",
    reads,
    (one) => `${one.what} = ${valueText(one.spec)}, ${writtenText(one.written, here)}`,
  );
}

function rowsOf<T>(label: string, items: readonly T[], textOf: (item: T) => string): Row[] {
  return some(items.map(textOf)).map((text) => [label, text]);
}

function some(texts: readonly string[]): readonly string[] {
  return texts.length <= ROWS_MAX + 1
    ? texts
    : [...texts.slice(0, ROWS_MAX), `and ${grouped(texts.length - ROWS_MAX)} more`];
}

function writtenText(step: StepAt | null, here: LogPlace): string {
  if (step === null) return "unchanged since the initial state";
  return `written ${step.unseen ? "before" : "at"} ${lineText(step, here)} by ${step.unseen ? "the unlogged step " : ""}${step.action}`;
}

function lineText({ file, line }: LogPlace, here: LogPlace): string {
  return file === here.file ? `line ${line}` : `${file}:${line}`;
}

function placeText(place: Place | null): string {
  return place === null ? "" : ` (${place.file}:${place.line})`;
}

function valueText(value: Itf): string {
  return cut(format(value), VALUE_LENGTH_MAX);
}

function cut(text: string, lengthMax: number): string {
  return text.length <= lengthMax
    ? text
    : `${text.slice(0, lengthMax / 2)} ... ${text.slice(-lengthMax / 2)}`;
}
