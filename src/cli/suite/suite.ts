/**
 * `dscheck suite`: compares the packaged specs with their recorded verdicts and counts (specs/manifest.ts). Each row
 * runs in a process of its own, so that rows do not share memory, and a failure affects no other row. Any difference is
 * a failure. Rows that ask for the same check share one run, and each is compared with its own record.
 */
import { fileURLToPath } from "node:url";
import { errorData } from "../../check/error-data.ts";
import { traceLengthOf } from "../../check/exit-code.ts";
import { loadDefaultExport } from "../../check/load/load-spec.ts";
import { checkOptions } from "../../check/options/options.ts";
import { displayPath } from "../../check/paths.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { CheckProcess } from "../../check/run/process.ts";
import { shellCommand } from "../../check/system/shell.ts";
import { packageVersion } from "../../check/version.ts";
import { type CheckReport, errorReport } from "../../report/formats/json.ts";
import type { RecordedCheck } from "../ci/config.ts";
import type { Resources } from "../raw-options.ts";
import { differencesFrom, optionsOf, wordsOf } from "../recorded-check.ts";
import type { SuiteRow } from "./suite-text.ts";

export interface SuiteOptions {
  /** Options for each run. */
  readonly resources: Resources;
  /** The number of rows that run at a time. */
  readonly together: number;
  readonly onRow: (row: SuiteRow) => void;
  /** Aborting ends the suite with the row that runs. */
  readonly signal: AbortSignal;
}

const SPECS_URL = new URL("../../../specs/", import.meta.url);

export async function readManifest(): Promise<readonly RecordedCheck[]> {
  return (await loadDefaultExport(inSpecs("manifest.ts"))) as readonly RecordedCheck[];
}

function inSpecs(file: string): string {
  return fileURLToPath(new URL(file, SPECS_URL));
}

/** Runs rows, several at a time, and calls `onRow` in their order. */
export async function runSuite(rows: readonly RecordedCheck[], options: SuiteOptions): Promise<SuiteRow[]> {
  const ran: (SuiteRow | undefined)[] = [];
  const groups = sameChecks(rows);
  let next = 0;
  let told = 0;
  const lane = async (): Promise<void> => {
    while (next < groups.length && !options.signal.aborted) {
      const group = groups[next++];
      const report = await reportOf(rows[group[0]], options.resources, options.signal);
      // An interrupt also ends the runs, so their counts are no result.
      if (options.signal.aborted) return;
      for (const at of group) ran[at] = rowOf(rows[at], report, options.resources);
      for (let done = ran[told]; done !== undefined; done = ran[++told]) options.onRow(done);
    }
  };
  await Promise.all(Array.from({ length: options.together }, lane));
  return ran.slice(0, told) as SuiteRow[];
}

/** Returns the indexes of the rows, grouped by spec and options. Many published bugs have the same repair. */
export function sameChecks(rows: readonly RecordedCheck[]): number[][] {
  const groups = new Map<string, number[]>();
  for (const [at, row] of rows.entries()) {
    const key = JSON.stringify([row.spec, optionsOf(row)]);
    groups.set(key, [...(groups.get(key) ?? []), at]);
  }
  return [...groups.values()];
}

function rowOf(check: RecordedCheck, report: CheckReport, resources: Resources): SuiteRow {
  const {
    spec,
    parameters = {},
    symmetry = true,
    properties = null,
    deadlock = true,
    expect = "holds",
  } = check;
  return {
    spec,
    parameters,
    symmetry,
    properties,
    deadlock,
    expect,
    verdict: report.verdict,
    distinct: report.states.distinct,
    generated: report.states.generated,
    depth: report.states.depth,
    traceLength: traceLengthOf(expect, report.violations),
    seconds: report.time.wallSeconds,
    differences: differencesOf(check, report),
    command: commandOf(check, resources),
  };
}

async function reportOf(
  check: RecordedCheck,
  resources: Resources,
  signal: AbortSignal,
): Promise<CheckReport> {
  try {
    return (await runRecorded(check, resources, signal)).report;
  } catch (error) {
    const { code, message } = errorData(error);
    return errorReport(packageVersion(), { code, message, action: null });
  }
}

/** Runs a check of a packaged spec in a process of its own. */
export function runRecorded(
  check: RecordedCheck,
  resources: Resources,
  signal: AbortSignal,
): Promise<FinishedRun> {
  const options = checkOptions({ ...optionsOf(check), ...resources }, "program");
  return new CheckProcess().check(inSpecs(check.spec), options, { signal });
}

/** The command that runs a check of a packaged spec. */
export function commandOf(check: RecordedCheck, resources: Resources): string {
  return shellCommand(wordsOf(displayPath(inSpecs(check.spec)), check, resources));
}

/** Returns a line for each value of a report that differs from the recorded one. */
export function differencesOf(check: RecordedCheck, report: CheckReport): string[] {
  return differencesFrom(check, report, {
    outcome: (recorded) => `verdict ${report.verdict}, recorded ${recorded}`,
    count: (name, found, recorded) =>
      `${name === "traceLength" ? "trace length" : name} ${found ?? "none"}, recorded ${recorded}`,
  });
}
