/**
 * Compares the packaged specs with their recorded verdicts and counts (specs/manifest.ts); any difference is a failure.
 * Each check runs in its own process, so that checks share no memory and a crash affects no other row. Rows with the
 * same spec and options share one run, but each is compared with its own recorded result.
 */

import { groups } from "../../base/maps.ts";
import { inSpecs } from "../../base/os/packaged.ts";
import { displayPath } from "../../base/os/paths.ts";
import { shellCommand } from "../../base/os/shell.ts";
import { packageVersion } from "../../base/os/version.ts";
import type { RecordedCheck } from "../../changes/gate/config.ts";
import { asOneModel, differencesFrom, optionsOf, wordsOf } from "../../changes/gate/recorded-check.ts";
import type { Resources } from "../../check/command-line/raw-options.ts";
import { errorData } from "../../check/errors/error-data.ts";
import { traceLengthOf } from "../../check/errors/exit-code.ts";
import { loadDefaultExport } from "../../check/load/load-spec.ts";
import { type CheckedOptions, checkOptions } from "../../check/options/options.ts";
import { withSizes } from "../../check/options/several-sizes.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { checkLeniently } from "../../check/run/runner.ts";
import { errorReport } from "../../report/formats/failed-run.ts";
import type { CheckReport } from "../../report/formats/json.ts";

export type SuiteRow = ReturnType<typeof rowOf>;

export interface SuiteOptions {
  readonly resources: Resources;
  /** The number of checks that run in parallel. */
  readonly together: number;
  readonly onRow: (row: SuiteRow) => void;
  /** Aborting ends the running checks and skips the rest. */
  readonly signal: AbortSignal;
}

export async function readManifest(): Promise<readonly RecordedCheck[]> {
  return (await loadDefaultExport(inSpecs("manifest.ts"))) as readonly RecordedCheck[];
}

/** Runs the rows in parallel, but calls `onRow` in the order of `rows`. */
export async function runSuite(rows: readonly RecordedCheck[], options: SuiteOptions): Promise<SuiteRow[]> {
  const ran: (SuiteRow | undefined)[] = [];
  const waiting = sameChecks(rows).values();
  let reported = 0;
  const lane = async (): Promise<void> => {
    for (const group of waiting) {
      if (options.signal.aborted) return;
      const report = await reportOf(rows[group[0]], options);
      // An interrupt cuts the check short, so its counts must not be compared.
      if (options.signal.aborted) return;
      for (const at of group) ran[at] = rowOf(rows[at], report, options.resources);
      for (let done = ran[reported]; done !== undefined; done = ran[++reported]) options.onRow(done);
    }
  };
  await Promise.all(Array.from({ length: options.together }, lane));
  return ran.slice(0, reported) as SuiteRow[];
}

/** Groups the indexes of rows with the same spec and options. Many published bugs share one check of the fixed spec. */
export function sameChecks(rows: readonly RecordedCheck[]): number[][] {
  return groups([...rows.keys()], (at) => JSON.stringify([rows[at].spec, optionsOf(rows[at])]));
}

function rowOf(check: RecordedCheck, report: CheckReport, resources: Resources) {
  const { expect = "holds" } = check;
  return {
    spec: check.spec,
    parameters: check.parameters ?? {},
    symmetry: check.symmetry ?? true,
    properties: check.properties ?? null,
    deadlock: check.deadlock ?? true,
    expect,
    verdict: report.verdict,
    distinct: report.states.distinct,
    generated: report.states.generated,
    depth: report.states.depth,
    traceLength: traceLengthOf(expect, report.violations),
    seconds: report.time.wallSeconds,
    differences: differencesOf(check, report),
    /** The command that runs this row alone. */
    command: commandOf(check, resources),
  };
}

async function reportOf(check: RecordedCheck, { resources, signal }: SuiteOptions): Promise<CheckReport> {
  try {
    return (await runRecorded(check, resources, signal)).report;
  } catch (error) {
    const { code, message, place } = errorData(error);
    return errorReport(packageVersion(), { code, message, action: null, location: place });
  }
}

/** Without `holding`, a counterexample is not compared with the repaired spec. The suite prints no causes. */
export function runRecorded(
  check: RecordedCheck,
  resources: Resources,
  signal: AbortSignal,
  holding: CheckedOptions["holding"] = null,
): Promise<FinishedRun> {
  const options = checkOptions({ ...optionsOf(asOneModel(check)), ...resources }, "program");
  return checkLeniently(inSpecs(check.spec), { ...withSizes(options), holding }, { signal });
}

/** Returns the command that runs a check of a packaged spec. */
export function commandOf(check: RecordedCheck, resources: Resources): string {
  return shellCommand(wordsOf(displayPath(inSpecs(check.spec)), asOneModel(check), resources));
}

/** Returns one message for each value of `report` that differs from the recorded value. */
export function differencesOf(check: RecordedCheck, report: CheckReport): string[] {
  return differencesFrom(check, report, {
    outcome: (recorded) => `verdict: recorded ${recorded}, got ${report.conclusion.kind}`,
    count: (name, found, recorded) =>
      `${name === "traceLength" ? "trace length" : name}: recorded ${recorded}, got ${found ?? "none"}`,
  });
}
