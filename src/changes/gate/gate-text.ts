/** Formats the results of `dscheck ci` as text and as a JSON document. */

import { duration, hang } from "../../base/text/layout.ts";
import { logLine } from "../../base/text/printable.ts";
import { assumedInWords } from "../../report/assumptions.ts";
import { type ConclusionKind, conclusionOf, judgementOf } from "../../report/conclusion.ts";
import { storedInWords } from "../../report/counts.ts";
import { doubtsInWords, type ReportedDoubt } from "../../report/doubts.ts";
import { type ReportedVerdict, reportedVerdict } from "../../report/formats/json.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { causesInWords } from "../../report/text/findings.ts";
import { resizedInWords, toleratedInWords, walksInWords } from "../../report/text/simulation-text.ts";
import { alsoHoldingInWords, originInWords, sizeRowText } from "../../report/text/sizes-text.ts";
import type { Paint } from "../../report/text/style.ts";
import { originOf } from "../../report/text/trace-origin.ts";
import { violationLines } from "../../report/text/trace-text.ts";
import { skippingInWords } from "../../report/text/verdict-text.ts";
import { MARK_COLUMNS, tableLines, WIDTH } from "./log/table.ts";
import type { CiCheck } from "./recorded-check.ts";

/** A sentence of advice after a failure, with the command that follows it. */
export interface NextStep {
  readonly text: string;
  readonly command: string | null;
}

export interface CiRow
  extends Pick<CiCheck, "index" | "name" | "signature" | "expect" | "place" | "at">,
    Pick<CiCheck, "properties" | "skipProperties" | "only" | "reduce" | "simulate" | "allowNotes"> {
  /** The spec's path as shown to the user. */
  readonly file: string;
  /** The result, as input for reports; null if the check was not run and has no cached result, or a scenario passed. */
  readonly input: ReportInput | null;
  /** Whether the result is as expected; null if the check was skipped or interrupted. */
  readonly good: boolean | null;
  /** Why the check was not run, or how the scenario passed; null if there is an `input`. */
  readonly why: string | null;
  /** One message for each difference from the expected result. */
  readonly differences: readonly string[];
  /** One message for each entry of the check's `allow` that is not needed. */
  readonly unusedAllowances: readonly string[];
  readonly isScenario?: true;
  /** The actions that this check never enables, and its vacuous properties, unless it allows them. */
  readonly gaps?: readonly ReportedDoubt[];
  /** Sentences on the gaps that do not fail the check. */
  readonly caveats?: readonly string[];
  /** Set if the result is that of the check's `fallback`: a sentence with its values, and the reason. */
  readonly fellBack?: string;
  readonly nextSteps?: readonly NextStep[];
  /** The hash of the cache key; null if the check has no key. */
  readonly key: string | null;
  /** Whether any input of the check has changed since the base; null without a base. */
  readonly changed: boolean | null;
  readonly cached: boolean;
  /** The distinct states in the checkpoint that this run resumed; 0 if it started from scratch. */
  readonly statesBefore: number;
  /** The distinct states in the checkpoint for the next run; 0 if the check finished or has no checkpoint. */
  readonly statesKept: number;
}

/** Whether a check ran out of time, before or during its search. Such a check does not count as a pass. */
export function isUnfinished({ good, input, statesKept }: CiRow): boolean {
  return good === false && (input === null || statesKept > 0);
}

const INDENT = "".padEnd(MARK_COLUMNS + 2);

export interface RowStyle {
  readonly paint: Paint;
  /** The width of the column of names. */
  readonly nameColumns: number;
  /** Whether a pass gets the details that a failure has, and a trace shows every change. */
  readonly isVerbose: boolean;
}

/** A check that has not failed takes a row of the table. Only its warnings follow; log/footnotes.ts has its assumptions. */
export function ciRowLines(row: CiRow, style: RowStyle): string[] {
  const { paint, nameColumns, isVerbose } = style;
  const mark = markOf(row, paint);
  if (row.good !== false && !isVerbose) {
    const [first, ...rest] = tableLines(row, nameColumns);
    return [mark + first.slice(MARK_COLUMNS), ...rest, ...findingLines(row), ...warningLines(row)];
  }
  const [first, ...rest] = hang("".padEnd(MARK_COLUMNS), row.name, WIDTH);
  return [
    mark + first.slice(MARK_COLUMNS),
    ...rest,
    ...said([resultText(row), ...effortInWords(row)]),
    ...findingLines(row),
    ...said([...detailsInWords(row), ...row.differences]),
    ...warningLines(row),
    ...failureLines(row, style),
  ];
}

function markOf(row: CiRow, paint: Paint): string {
  const padded = (word: string): string => word.padEnd(MARK_COLUMNS);
  if (row.good === null) return paint.unsure(padded("not run"));
  if (row.good) return paint.good(padded("ok"));
  return isUnfinished(row) ? paint.unsure(padded("STOPPED")) : paint.bad(padded("FAILED"));
}

function said(texts: readonly string[]): string[] {
  return texts.flatMap((text) => hang(INDENT, text, WIDTH));
}

function effortInWords({ input }: CiRow): string[] {
  if (input === null) return [];
  const { run, result } = input;
  const { kind } = conclusionOf(run, result);
  if (kind !== "nothing-found" && kind !== "nothing-new") return [];
  return result.simulation ? walksInWords(result) : [result.stopped!.message];
}

/** The findings of a simulation, including those that do not fail it. */
function findingLines({ input }: CiRow): string[] {
  if (input === null) return [];
  const { noProgress = [], ruleWarnings = [], findings = [] } = input.result;
  return [
    ...said(toleratedInWords(input.result)),
    ...[...noProgress, ...ruleWarnings].map(({ command }) => INDENT + command),
    ...said(findings.flatMap(({ name, status }) => (status === "new" ? `new finding: "${name}"` : []))),
    ...said(causesInWords(input.result)),
  ];
}

function detailsInWords({ input, changed, caveats = [] }: CiRow): string[] {
  const since = changed === null ? [] : [`${changed ? "changed" : "unchanged"} since the base revision`];
  if (input === null) return since;
  const { assumed } = conclusionOf(input.run, input.result);
  return [
    ...resizedInWords(input.run, input.result),
    ...(input.run.sizes?.rows ?? []).map(sizeRowText),
    ...(judgementOf(input.result).isPass ? [] : otherSizesInWords(input)),
    // Beside a counterexample, it does not matter what else was checked.
    ...(input.result.violations.length > 0 ? [] : skippingInWords(input)),
    ...caveats,
    ...assumedInWords(assumed),
    ...since,
  ];
}

export function otherSizesInWords({ run, result }: ReportInput): string[] {
  if (run.sizes === undefined) return [];
  return judgementOf(result).isPass ? alsoHoldingInWords(run.sizes) : originInWords(run.sizes, false);
}

function warningLines({ input, unusedAllowances, place, fellBack }: CiRow): string[] {
  if (input === null) return [];
  // `differences` has the doubts that fail the check.
  const remarks = doubtsInWords(input.run.doubts, true).filter(({ label }) => label !== "Doubt");
  return said([
    ...(fellBack === undefined ? [] : [`warning: ${fellBack}`]),
    ...remarks.map(({ label, text }) => `${label.toLowerCase()}: ${text}`),
    ...unusedAllowances.map((text) => `${place}: ${text}`),
  ]);
}

/** Shows the first counterexample, unless the check expects it, and the commands. The reports have all traces. */
function failureLines(row: CiRow, { paint, isVerbose }: RowStyle): string[] {
  const { input, good, nextSteps = [] } = row;
  if (good !== false || input === null || isUnfinished(row)) return [];
  const { run, result, expected } = input;
  const options = { paint, width: WIDTH, fullStates: false, compact: !isVerbose };
  const trace = result.violations.slice(0, expected?.met ? 0 : 1).flatMap((violation) => {
    const last =
      violation.ending === undefined && violation.kind !== "no-progress" ? violation.trace.at(-1) : null;
    const source = last?.location
      ? [`The last step is declared at ${last.location.file}:${last.location.line}.`]
      : [];
    const lines = violationLines(violation, run, options, row.isScenario ? "replay" : originOf(result));
    return ["", ...lines, ...source.map(logLine), ""];
  });
  const steps = [
    { text: "To run this again:", command: input.gateCommand ?? run.command },
    ...nextSteps,
  ].flatMap(({ text, command }) => [
    ...said([text]),
    ...(command === null ? [] : [`${INDENT}  ${logLine(command)}`]),
  ]);
  return [...trace, ...steps, ""];
}

const OF_SIMULATION: Partial<Record<ConclusionKind, string>> = {
  "no-evidence": "NO EVIDENCE",
  "nothing-new": "NOTHING NEW",
  "nothing-found": "NOTHING FOUND",
};

export function verdictLabel({ run, result }: ReportInput): string {
  const { kind, label } = conclusionOf(run, result);
  return OF_SIMULATION[kind] ?? label;
}

/** Returns a text such as `holds-within, 89,012 states, 1.20 s`. */
function resultText({ input, why, cached, key, statesBefore, isScenario }: CiRow): string {
  if (input === null) return why ?? "";
  if (isScenario) return input.result.failure === null ? "replayed" : "cannot be replayed";
  const { seconds } = input.result;
  const time = `${duration(seconds)}${statesBefore > 0 ? " including earlier runs" : ""}`;
  const from = cached ? `result from the cache, key ${key?.slice(0, 12)}` : time;
  return `${verdictLabel(input)}, ${storedInWords(input.result)}, ${from}`;
}

export function ciEnd(rows: readonly CiRow[], paint: Paint, isInterrupted: boolean): string {
  const { good, failed, unfinished, notRun, cached } = totals(rows);
  const parts = [`${isInterrupted ? "interrupted, with " : ""}${good} of ${rows.length} checks as expected`];
  const fellBack = rows.filter((row) => row.fellBack !== undefined).length;
  if (fellBack > 0) parts.push(`${fellBack} fell back to bounds`);
  if (cached > 0) parts.push(`${cached} from the cache`);
  if (failed > 0) parts.push(`${failed} failed`);
  if (unfinished > 0) parts.push(`${unfinished} unfinished`);
  if (notRun > 0) parts.push(`${notRun} not run`);
  const colour =
    failed > 0 ? paint.bad : isInterrupted || unfinished + notRun > 0 ? paint.unsure : paint.good;
  return colour(parts.join(", "));
}

/** Counts the checks. The counts `good`, `failed`, `unfinished` and `notRun` are disjoint; `cached` overlaps them. */
function totals(rows: readonly CiRow[]) {
  const count = (is: (row: CiRow) => boolean): number => rows.filter(is).length;
  return {
    good: count((row) => row.good === true),
    failed: count((row) => row.good === false && !isUnfinished(row)),
    unfinished: count(isUnfinished),
    notRun: count((row) => row.good === null),
    cached: count((row) => row.cached),
  };
}

/** Returns the first failed check that has a counterexample. If no check failed, considers the passing checks. */
export function foremost(rows: readonly CiRow[]): CiRow | null {
  const failed = rows.filter(({ good }) => good === false);
  // If any check failed, ignore the passing checks: their expected traces could be mistaken for the failure.
  const asked = failed.length > 0 ? failed : rows;
  return asked.find(({ input }) => input !== null && input.result.violations.length > 0) ?? null;
}

/** Returns the verdict of the first failed check, else of the first unfinished one, else that of the whole run. */
export function overallVerdict(
  rows: readonly CiRow[],
  isRefused: boolean,
  isInterrupted: boolean,
): ReportedVerdict | "weaker" | "as-expected" | "not-run" {
  const bad = rows.filter(({ good }) => good === false);
  const first = bad.find((row) => !isUnfinished(row)) ?? bad[0];
  if (first !== undefined) return verdictOfRow(first) ?? "stopped";
  if (isRefused) return "weaker";
  if (rows.every(({ good }) => good === null)) return "not-run";
  return isInterrupted ? "stopped" : "as-expected";
}

/** A check may hold and still fail the gate, for example with other counts than the recorded ones. */
function verdictOfRow({ input, good }: CiRow): ReportedVerdict | null {
  return input && reportedVerdict(input, good !== false);
}

export interface WrittenFile {
  /** The index of the check; null for a report that covers all checks. */
  readonly index: number | null;
  readonly kind: string;
  /** The path as shown to the user. */
  readonly file: string;
}

/** Returns the fields of the JSON document that describe the checks. */
export function ciReport(rows: readonly CiRow[], files: readonly WrittenFile[]): object {
  const written = (index: number | null): object[] =>
    files.filter((one) => one.index === index).map(({ kind, file }) => ({ kind, file }));
  return {
    totals: { checks: rows.length, ...totals(rows) },
    checks: rows.map((row) => ({
      name: row.name,
      spec: row.file,
      parameters: row.input?.run.parameters ?? null,
      expect: row.expect,
      place: row.place,
      asExpected: row.good,
      differences: row.differences,
      unusedAllowances: row.unusedAllowances,
      notRun: row.good ? null : row.why,
      scenario: row.isScenario && (row.why ?? row.differences[0]),
      caveats: row.caveats ?? [],
      fellBack: row.fellBack,
      changed: row.changed,
      cached: row.cached,
      statesBefore: row.statesBefore,
      statesKept: row.statesKept,
      key: row.key,
      verdict: verdictOfRow(row),
      conclusion: row.isScenario ? undefined : row.input?.report.conclusion,
      states: row.input?.result.states ?? null,
      sizes: row.input?.run.sizes?.rows,
      reduce: row.input?.result.reduce,
      simulation: row.input?.result.simulation,
      error: row.input?.report.error ?? null,
      notes: row.input?.report.notes,
      hiddenNotes: row.input?.report.hiddenNotes,
      types: row.input?.run.types,
      seconds: row.input?.report.time.wallSeconds ?? null,
      command: row.input?.run.command ?? null,
      reports: written(row.index),
    })),
    reports: written(null),
  };
}
