/** Formats the results of `dscheck ci` as text and as a JSON document. */

import { assumptionsText } from "../../report/assumptions.ts";
import { storedInWords } from "../../report/counts.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { duration, hang } from "../../report/layout.ts";
import { hiddenInWords, noteText, unmatchedInWords } from "../../report/notes.ts";
import { causesInWords, hasOnlyKnown } from "../../report/text/findings.ts";
import {
  neighboursInWords,
  resizedInWords,
  toleratedInWords,
  walksInWords,
} from "../../report/text/simulation-text.ts";
import type { Paint } from "../../report/text/style.ts";
import { skippingInWords } from "../../report/text/verdict-text.ts";
import { findingsInWords } from "../../report/type-check.ts";
import { warningsOf, warningText } from "../../report/warnings.ts";
import type { SearchResult, Verdict } from "../../search/result.ts";
import type { CiCheck } from "../recorded-check.ts";

export interface CiRow
  extends Pick<CiCheck, "index" | "name" | "signature" | "expect" | "place" | "at">,
    Pick<CiCheck, "properties" | "skipProperties" | "only" | "reduce" | "simulate"> {
  /** The spec's path as shown to the user. */
  readonly file: string;
  /** The result, as input for reports; null if the check was not run and has no cached result. */
  readonly input: ReportInput | null;
  /** Whether the result is as expected; null if the check was skipped or interrupted. */
  readonly good: boolean | null;
  /** Why the check was not run; null if it has a result. */
  readonly why: string | null;
  /** One message for each difference from the expected result. */
  readonly differences: readonly string[];
  /** One message for each entry of the check's `allow` that is not needed. */
  readonly unusedAllowances: readonly string[];
  /** Whether the check has a note, and neither the configuration nor a flag sets `strict` for it. */
  readonly needsStrict?: boolean;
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

const MARK_COLUMNS = 8;
const WIDTH = 80;

export function ciRowLines(row: CiRow, paint: Paint): string[] {
  const { input, name, good, differences, unusedAllowances, place } = row;
  const indent = "".padEnd(MARK_COLUMNS);
  const [word, colour] =
    good === null
      ? ["not run", paint.unsure]
      : good
        ? ["ok", paint.good]
        : isUnfinished(row)
          ? ["STOPPED", paint.unsure]
          : ["FAILED", paint.bad];
  const painted = colour(word.padEnd(MARK_COLUMNS));
  const [first, ...rest] = hang(indent, name, WIDTH);
  const lines = [`${painted}${first.slice(MARK_COLUMNS)}`, ...rest];
  const say = (text: string): void => {
    lines.push(...hang(`${indent}  `, text, WIDTH));
  };
  say(resultText(row));
  if (input !== null && isNothingFound(input.result) && input.result.noEvidence === undefined) {
    const { result } = input;
    for (const text of result.simulation ? walksInWords(result) : [result.stopped!.message]) say(text);
    for (const text of neighboursInWords(result)) say(`nearby bounds ${text}`);
  }
  for (const text of input === null ? [] : toleratedInWords(input.result)) say(text);
  const { noProgress = [], ruleWarnings = [], simulation } = input?.result ?? {};
  for (const { command } of [...noProgress, ...ruleWarnings, ...(simulation?.explained ?? [])])
    lines.push(`${indent}  ${command}`);
  for (const { name, status } of input?.result.findings ?? [])
    if (status === "new") say(`new finding: "${name}"`);
  if (input !== null) for (const text of causesInWords(input.result)) say(text);
  if (input !== null) for (const text of resizedInWords(input.run, input.result)) say(text);
  if (input !== null) for (const text of skippingInWords(input)) say(text);
  const assumed = input && assumptionsText(input.run, input.result);
  if (assumed !== null) say(assumed);
  if (row.changed !== null) say(`${row.changed ? "changed" : "unchanged"} since the base revision`);
  for (const difference of differences) say(difference);
  // Print only these kinds of warnings. The kinds that fail a check were already printed with `differences`.
  const specWarnings =
    input === null
      ? []
      : warningsOf(input.run, input.result).filter(
          ({ kind }) => kind === "slip" || kind === "stuck" || kind === "configuration",
        );
  for (const warning of specWarnings) say(`warning: ${warningText(warning)}`);
  for (const note of input?.report.notes ?? []) say(`note: ${noteText(note)}`);
  for (const text of hiddenInWords(input?.report ?? {})) say(text);
  for (const text of unmatchedInWords(input?.report ?? {}, input?.run.notePolicy)) say(text);
  for (const text of findingsInWords(input?.run.types, true)) say(`types: ${text}`);
  for (const text of unusedAllowances) say(`${place}: ${text}`);
  if (good === false && input !== null && !isUnfinished(row)) lines.push(`${indent}  ${input.run.command}`);
  return lines;
}

function isNothingFound({ verdict, stopped }: SearchResult): boolean {
  return verdict === "stopped" && stopped?.by === "sample";
}

export function verdictLabel(result: SearchResult): string {
  if (result.noEvidence !== undefined) return "NO EVIDENCE";
  if (isNothingFound(result) && hasOnlyKnown(result)) return "NOTHING NEW";
  return isNothingFound(result) ? "NOTHING FOUND" : result.verdict;
}

/** Returns a text such as `holds-within, 89,012 states, 1.20 s`. */
function resultText({ input, why, cached, key, statesBefore }: CiRow): string {
  if (input === null) return why ?? "";
  const { seconds } = input.result;
  const time = `${duration(seconds)}${statesBefore > 0 ? " including earlier runs" : ""}`;
  const from = cached ? `result from the cache, key ${key?.slice(0, 12)}` : time;
  return `${verdictLabel(input.result)}, ${storedInWords(input.result)}, ${from}`;
}

export function ciEnd(rows: readonly CiRow[], paint: Paint): string {
  const { good, failed, unfinished, notRun, cached } = totals(rows);
  const parts = [`${good} of ${rows.length} checks as expected`];
  if (cached > 0) parts.push(`${cached} from the cache`);
  if (failed > 0) parts.push(`${failed} failed`);
  if (unfinished > 0) parts.push(`${unfinished} unfinished`);
  if (notRun > 0) parts.push(`${notRun} not run`);
  const colour = failed > 0 ? paint.bad : unfinished + notRun > 0 ? paint.unsure : paint.good;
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

/** Returns the verdict of the first failed check, else of the first unfinished one, else "as-expected" or "not-run". */
export function overallVerdict(rows: readonly CiRow[]): Verdict | "as-expected" | "not-run" {
  const bad = rows.filter(({ good }) => good === false);
  const first = bad.find((row) => !isUnfinished(row)) ?? bad[0];
  if (first !== undefined) return first.input?.result.verdict ?? "stopped";
  return rows.every(({ input }) => input === null) ? "not-run" : "as-expected";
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
    verdict: overallVerdict(rows),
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
      notRun: row.why,
      changed: row.changed,
      cached: row.cached,
      statesBefore: row.statesBefore,
      statesKept: row.statesKept,
      key: row.key,
      verdict: row.input?.result.verdict ?? null,
      states: row.input?.result.states ?? null,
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
