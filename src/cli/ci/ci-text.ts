/** The results of the checks of a configuration: as lines for people, and as the JSON document of `dscheck ci`. */

import type { ReportInput } from "../../report/formats/kinds.ts";
import { duration, hang, plural } from "../../report/layout.ts";
import type { Paint } from "../../report/text/style.ts";
import { warningsOf, warningText } from "../../report/warnings.ts";
import type { Verdict } from "../../search/result.ts";
import type { Place } from "../../walk/trace.ts";

/** One check of the configuration with its result. */
export interface CiRow {
  /** Its position in the configuration, from 0. */
  readonly index: number;
  /** The spec with what the configuration sets. */
  readonly name: string;
  /** The spec's file as a user reads it. */
  readonly file: string;
  readonly expect: string;
  /** `dscheck.config.ts:5` */
  readonly place: string;
  readonly at: Place;
  /** The input of reports; null if the check was not run and its result is not known. */
  readonly input: ReportInput | null;
  /** Whether everything is as expected; null if the check was not run. */
  readonly good: boolean | null;
  /** Why it was not run. */
  readonly why: string | null;
  /** Says how a result differs from the expected one. */
  readonly differences: readonly string[];
  /** Allowances of the configuration that it does not need, in words. */
  readonly unusedAllowances: readonly string[];
  /** The hash of all that decides its result; null if the spec cannot be bundled. */
  readonly key: string | null;
  /** Whether something that decides its result has changed since the base; null without a base. */
  readonly changed: boolean | null;
  /** Whether the result is one of an earlier run. */
  readonly cached: boolean;
  /** Distinct states of an earlier run that this one went on from; 0 if it began anew. */
  readonly statesBefore: number;
  /** Distinct states that the next run goes on from; 0 if the check came to its end, or nothing is kept. */
  readonly statesKept: number;
}

/** Whether a check did not come to its end for lack of time. The next run resumes it, or begins it. It is no pass. */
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
  say(toldResult(row));
  if (row.changed !== null) say(row.changed ? "changed since the base" : "unchanged since the base");
  for (const difference of differences) say(difference);
  // Warnings of the kinds that make a check fail are among the differences.
  const specWarnings =
    input === null
      ? []
      : warningsOf(input.run, input.result).filter(
          ({ kind }) => kind === "slip" || kind === "stuck" || kind === "configuration",
        );
  for (const warning of specWarnings) say(`warning: ${warningText(warning)}`);
  for (const text of unusedAllowances) say(`${place}: ${text}`);
  if (good === false && input !== null && !isUnfinished(row)) lines.push(`${indent}  ${input.run.command}`);
  return lines;
}

/** `holds-within, 89,012 states, 1.20 s` */
function toldResult({ input, why, cached, key, statesBefore }: CiRow): string {
  if (input === null) return why ?? "";
  const { verdict, states, seconds } = input.result;
  const time = `${duration(seconds)}${statesBefore > 0 ? " with the runs before" : ""}`;
  const from = cached ? `result from the cache, key ${shortKey(key)}` : time;
  return `${verdict}, ${plural(states.distinct, "state")}, ${from}`;
}

function shortKey(key: string | null): string {
  return (key ?? "").slice(0, 12);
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

/** Counts the checks. Each is good, failed, unfinished or not run. */
function totals(
  rows: readonly CiRow[],
): Readonly<Record<"good" | "failed" | "unfinished" | "notRun" | "cached", number>> {
  const count = (is: (row: CiRow) => boolean): number => rows.filter(is).length;
  return {
    good: count((row) => row.good === true),
    failed: count((row) => row.good === false && !isUnfinished(row)),
    unfinished: count(isUnfinished),
    notRun: count((row) => row.good === null),
    cached: count((row) => row.cached),
  };
}

/** Returns the check to look at first: one that failed, else one with a counterexample that was expected. */
export function foremost(rows: readonly CiRow[]): CiRow | null {
  const failed = rows.filter(({ good }) => good === false);
  // A trace of another check would be taken for that of the failure.
  const asked = failed.length > 0 ? failed : rows;
  return asked.find(({ input }) => input !== null && input.result.violations.length > 0) ?? null;
}

/**
 * Returns one word for all checks: `as-expected`, or the verdict of the first check that failed (else of one
 * unfinished), or `not-run`.
 */
export function overallVerdict(rows: readonly CiRow[]): Verdict | "as-expected" | "not-run" {
  const bad = rows.filter(({ good }) => good === false);
  const first = bad.find((row) => !isUnfinished(row)) ?? bad[0];
  if (first !== undefined) return first.input?.result.verdict ?? "stopped";
  return rows.every(({ input }) => input === null) ? "not-run" : "as-expected";
}

export interface CiDocument {
  readonly version: string;
  readonly config: string;
  readonly base: { readonly revision: string; readonly commit: string | null } | null;
  readonly rows: readonly CiRow[];
  /** Files that were written, by the index of the check; documents of all checks under null. */
  readonly files: readonly { readonly index: number | null; readonly kind: string; readonly file: string }[];
  readonly exitCode: number;
}

export function ciReport({ version, config, base, rows, files, exitCode }: CiDocument): object {
  const written = (index: number | null): object[] =>
    files.filter((one) => one.index === index).map(({ kind, file }) => ({ kind, file }));
  return {
    dscheck: version,
    schemaVersion: 1,
    config,
    base,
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
      error: row.input?.report.error ?? null,
      seconds: row.input?.report.time.wallSeconds ?? null,
      command: row.input?.run.command ?? null,
      reports: written(row.index),
    })),
    reports: written(null),
    exitCode,
  };
}
