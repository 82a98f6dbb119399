/**
 * The JSON document of `dscheck diff`, from which the text formats are made. It compares two versions of a spec:
 * verdicts, counts, and the behaviours that only one version allows. (report/changes.ts compares two states.)
 */

import { FORMATS } from "../../base/formats.ts";
import type { GivenDoubtPolicy } from "../../check/options/options.ts";
import { isOfProperty, type TraceStep } from "../../engine/step/trace.ts";
import type { Doubt, DoubtFields } from "../../report/doubts.ts";
import type { ReportedError } from "../../report/formats/json.ts";
import { type ReportedStep, reportedStep } from "../../report/formats/json-step.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { BoundResult, PropertyVerdict, SearchResult, Verdict } from "../../search/result.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import type { CodeChanges } from "./declared-texts.ts";
import type { Inclusion } from "./inclusion.ts";
import { changedPairs, changeOf, type PairedItem } from "./paired.ts";

export interface ParameterChange
  extends PairedItem<{ readonly default: ParameterValue; readonly value: ParameterValue }> {}

/** The result of one inclusion check: is every behaviour of one version also a behaviour of the other? */
export interface DirectionInput extends Omit<Inclusion, "difference"> {
  readonly difference: {
    /** The observed steps. The other version cannot take the last step. */
    readonly word: readonly string[];
    readonly instead: readonly string[];
    readonly isShortest: boolean;
    readonly trace: readonly TraceStep[];
  } | null;
}

export interface VersionInput {
  /** The name shown to the user: a path, or `REVISION:path`. */
  readonly name: string;
  readonly run: RunInfo;
  readonly result: SearchResult;
  /** The size of the state graph without symmetry, as far as it was explored. */
  readonly behaviours: { readonly states: number; readonly steps: number; readonly isComplete: boolean };
}

export interface DiffInput {
  readonly old: VersionInput;
  readonly new: VersionInput;
  readonly observe: readonly string[];
  /** The parameter values from the command line, as `name=value`. */
  readonly given: readonly string[];
  readonly limits: { readonly states: number; readonly pairs: number };
  readonly parameters: readonly ParameterChange[];
  readonly code: CodeChanges;
  /** `gained`: behaviours that only the new version has. `lost`: behaviours that only the old version has. */
  readonly gained: DirectionInput;
  readonly lost: DirectionInput;
  /** The doubts of the new version. */
  readonly notes: readonly Doubt[];
  readonly notePolicy: GivenDoubtPolicy | undefined;
  readonly seconds: number;
}

export interface PropertyChange extends PairedItem<PropertyVerdict> {
  readonly change: "added" | "removed" | "verdict";
  /** The length of the old version's trace, or null. */
  readonly oldSteps: number | null;
  /** The length of the new version's trace, or null. */
  readonly newSteps: number | null;
}

export interface ActionChange extends PairedItem<{ readonly enabled: number; readonly generated: number }> {
  readonly change: "added" | "removed" | "counts" | "enabled-now" | "never-enabled";
}

export interface BoundChange extends PairedItem<Omit<BoundResult, "name">> {}

interface FailureChange {
  readonly name: string;
  readonly change: "added" | "removed";
}

interface ReportedVersion extends Pick<SearchResult, "verdict" | "stopped" | "symmetry" | "states"> {
  readonly file: string;
  readonly spec: string;
  readonly parameters: RunInfo["parameters"];
  /** The size of the state graph without symmetry, as far as it was explored. */
  readonly behaviours: VersionInput["behaviours"];
}

interface ReportedDirection {
  /** Whether this version has a behaviour that the other lacks. */
  readonly outcome: "found" | "none" | "undecided";
  /** The number of explored pairs. A pair is a state of this version, with the possible states of the other. */
  readonly pairs: number;
  /** The limit that stopped the comparison; null unless the outcome is `undecided`. */
  readonly limit: "max-pairs" | "max-states" | null;
  /** Whether `trace` is known to be a shortest one; null unless the outcome is `found`. */
  readonly isShortest: boolean | null;
  /** The observed steps of the behaviour that only this version has. */
  readonly observed: readonly string[];
  /** The other version's choices at the last step. */
  readonly instead: readonly string[];
  /** All steps of the behaviour. `relevant` marks the observed steps. */
  readonly trace: readonly ReportedStep[];
}

/** The JSON report of `dscheck diff`. */
export interface DiffReport extends DoubtFields {
  /** The version of dscheck. */
  readonly dscheck: string;
  /** While this is 1, fields may be added, but never change. */
  readonly schemaVersion: number;
  /** Identifies this kind of report. */
  readonly kind: "diff";
  /** True if behaviours and verdicts are equal; null if a limit was reached before any difference was found. */
  readonly same: boolean | null;
  /** The check of the old version. */
  readonly old: ReportedVersion;
  /** The check of the new version. */
  readonly new: ReportedVersion;
  /** The items of `--observe`. */
  readonly observe: readonly string[];
  /** The differences between the two checks. `old` or `new` is null for an item that this version lacks. */
  readonly changes: {
    /** Null if both versions have the same verdict. */
    readonly verdict: { readonly old: Verdict; readonly new: Verdict } | null;
    readonly properties: readonly PropertyChange[];
    /** The deadlocks and errors that only one version has. */
    readonly failures: readonly FailureChange[];
    readonly actions: readonly ActionChange[];
    readonly parameters: readonly ParameterChange[];
    readonly bounds: readonly BoundChange[];
    readonly code: CodeChanges;
  };
  /** The searches for a behaviour that only the new version has, and for one that only the old version has. */
  readonly behaviours: { readonly newNotOld: ReportedDirection; readonly oldNotNew: ReportedDirection };
  /** The duration of the run. */
  readonly time: { readonly wallSeconds: number };
  /** The failure because of a doubt, or null. */
  readonly error: ReportedError | null;
  /** The exit code; see docs/commands/CLI.md. */
  readonly exitCode: number;
}

/** Builds the document. Its exit code is 0 for same, 1 for different and 152 for undecided. */
export function diffReport(input: DiffInput): DiffReport {
  const { old: before, new: after } = input;
  const verdict =
    before.result.verdict === after.result.verdict
      ? null
      : { old: before.result.verdict, new: after.result.verdict };
  const results = [before.result, after.result] as const;
  const properties = propertyChanges(results);
  const failures = failureChanges(results);
  const behaviours = {
    newNotOld: reportedDirection(input.gained, after.run),
    oldNotNew: reportedDirection(input.lost, before.run),
  };
  const outcomes = [behaviours.newNotOld.outcome, behaviours.oldNotNew.outcome];
  const isStopped = before.result.stopped !== null || after.result.stopped !== null;
  // A check that stopped at a limit has no verdict, so verdicts are compared only if both checks finished.
  const isDifferent =
    outcomes.includes("found") ||
    (!isStopped && (verdict !== null || properties.length > 0 || failures.length > 0));
  const same = isDifferent ? false : outcomes.includes("undecided") || isStopped ? null : true;
  return {
    dscheck: after.run.version,
    schemaVersion: FORMATS.report,
    kind: "diff",
    same,
    old: reportedVersion(before),
    new: reportedVersion(after),
    observe: input.observe,
    changes: {
      verdict,
      properties,
      failures,
      actions: actionChanges(results),
      parameters: input.parameters,
      bounds: changedPairs(results, ({ bounds }) =>
        bounds.map(({ name, kind, limit, hit }) => [name, { kind, limit, hit }]),
      ),
      code: input.code,
    },
    behaviours,
    time: { wallSeconds: Math.round(input.seconds * 1000) / 1000 },
    error: null,
    exitCode: same === null ? 152 : same ? 0 : 1,
  };
}

function reportedVersion({ name, run, result, behaviours }: VersionInput): ReportedVersion {
  const { verdict, stopped, symmetry, states } = result;
  const { spec, parameters } = run;
  return { file: name, spec, parameters, verdict, stopped, symmetry, states, behaviours };
}

function reportedDirection(
  { pairs, undecided, difference }: DirectionInput,
  run: RunInfo,
): ReportedDirection {
  return {
    outcome: difference !== null ? "found" : undecided !== null ? "undecided" : "none",
    pairs,
    limit: undecided === null ? null : undecided === "pairs" ? "max-pairs" : "max-states",
    isShortest: difference?.isShortest ?? null,
    observed: difference?.word ?? [],
    instead: difference?.instead ?? [],
    trace: (difference?.trace ?? []).map((step, at, trace) =>
      reportedStep(trace, step, at, run.networks, false),
    ),
  };
}

type Results = readonly [before: SearchResult, after: SearchResult];

function propertyChanges(results: Results): PropertyChange[] {
  const verdictsOf = ({ properties }: SearchResult) =>
    properties.map(({ name, verdict }) => [name, verdict] as const);
  return changedPairs(results, verdictsOf).map((pair) => {
    const [oldSteps, newSteps] = results.map((result) => stepsOf(result, pair.name));
    return {
      name: pair.name,
      change: changeOf(pair, "verdict"),
      old: pair.old,
      new: pair.new,
      oldSteps,
      newSteps,
    };
  });
}

/** Returns the length of the shortest counterexample or witness of a property; null if there is none. */
function stepsOf({ violations, reached }: SearchResult, name: string): number | null {
  const violation = violations.find((one) => isOfProperty(one, name));
  if (violation !== undefined) return violation.trace.length - 1;
  return reached.find(({ property }) => property === name)?.steps ?? null;
}

/** Compares the failures other than violated properties: deadlocks, failed assertions, and exceptions in the spec. */
function failureChanges(results: Results): FailureChange[] {
  const [olds, news] = results.map(({ violations }) =>
    violations.flatMap(({ kind, property }) => {
      if (kind === "deadlock") return ["deadlock"];
      if (kind === "assertion") return [`assertion in ${property}`];
      return kind === "action-error" || kind === "property-error" ? [`${property} throws`] : [];
    }),
  ) as [string[], string[]];
  return [
    ...news.filter((name) => !olds.includes(name)).map((name) => ({ name, change: "added" as const })),
    ...olds.filter((name) => !news.includes(name)).map((name) => ({ name, change: "removed" as const })),
  ];
}

/** Returns the actions whose counts differ, in the order of their declaration. */
function actionChanges(results: Results): ActionChange[] {
  return changedPairs(results, ({ coverage }) => Object.entries(coverage.actions)).map((pair) => {
    const [wasEnabled, isEnabled] = [pair.old, pair.new].map((counts) => counts?.enabled !== 0);
    const change = wasEnabled === isEnabled ? "counts" : isEnabled ? "enabled-now" : "never-enabled";
    return { name: pair.name, change: changeOf(pair, change), old: pair.old, new: pair.new };
  });
}
