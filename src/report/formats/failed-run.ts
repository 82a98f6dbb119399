/** Builds the report input for a run that failed before its search began. */

import type { Place } from "../../engine/step/trace.ts";
import type { SearchFailure, SearchResult } from "../../search/result.ts";
import type { RunInfo } from "../run-info.ts";
import { type CheckReport, checkReport, type ReportedError, withEnding } from "./json.ts";
import type { ReportInput } from "./report-input.ts";

export interface FailedRun {
  readonly version: string;
  /** The spec's path as the user gave it. */
  readonly file: string;
  readonly command: string;
  readonly exitCode: number;
  readonly message: string;
  readonly kind: SearchFailure["kind"];
  /** The source location that the message names. */
  readonly location: Place | null;
}

export function failedInput(failed: FailedRun): ReportInput {
  const { version, file, command, exitCode, message, kind, location } = failed;
  const report = {
    ...errorReport(version, { code: exitCode, message, action: null, location }),
    file,
    command,
  };
  const result: SearchResult = { ...emptyResult(), failure: { kind, message, action: null, location } };
  const run = unknownRun(version, file, command);
  const ending = { exitCode, error: report.error, expected: null };
  return {
    run,
    result,
    expected: null,
    fullStates: false,
    report: withEnding(report, { run, result }, ending),
  };
}

/** Returns the report of a run that never began because of a wrong input. */
export function errorReport(version: string, error: ReportedError): CheckReport {
  const ending = { exitCode: error.code, error, expected: null };
  // Only the summary uses this failure, and the kind "spec" adds no words to its message.
  const failure = { kind: "spec", message: error.message, action: null, location: null } as const;
  const report = checkReport(unknownRun(version, "", ""), { ...emptyResult(), failure }, ending, false);
  return { ...report, spec: null, file: null, command: null, model: null };
}

export function emptyResult(): SearchResult {
  return {
    verdict: "failed",
    attempts: [],
    symmetry: [],
    workers: 0,
    states: { generated: 0, distinct: 0, queued: 0, boundTerminal: 0, depth: 0 },
    levels: [],
    properties: [],
    bounds: [],
    violations: [],
    reached: [],
    coverage: { actions: {} },
    specWarnings: [],
    seconds: 0,
    memory: { peakBytes: 0, bytesPerState: 0 },
    stopped: null,
    failure: null,
  };
}

/** Returns the RunInfo for a spec that was not loaded. */
export function unknownRun(version: string, file: string, command: string): RunInfo {
  return {
    version,
    spec: nameOf(file),
    file,
    parameters: {},
    command,
    declared: { idSets: [], variables: [], actions: [], properties: [] },
    networks: [],
    budgets: [],
    meanings: {},
    limits: { states: null, depth: null, seconds: null, memoryBytes: 0 },
    selected: null,
    deadlockChecked: false,
    audited: true,
  };
}

/** Derives a name from the file, as the spec's own name is unknown: `raft` for `specs/raft.ts`. */
function nameOf(file: string): string {
  return (
    file
      .split(/[/\\]/)
      .at(-1)!
      .replace(/\.[^.]*$/, "") || file
  );
}
