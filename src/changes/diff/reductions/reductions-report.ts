/** The JSON document of `dscheck diff --reductions`, which compares a spec with and without its reductions. */

import { FORMATS } from "../../../base/formats.ts";
import type { Violation, ViolationKind } from "../../../engine/step/trace.ts";
import type { DoubtFields } from "../../../report/doubts.ts";
import type { ReportedError } from "../../../report/formats/json.ts";
import { type ReportedStep, reportedStep } from "../../../report/formats/json-step.ts";
import type { RunInfo } from "../../../report/run-info.ts";
import type { PropertyVerdict, SearchResult } from "../../../search/result.ts";

/** The reductions of a model that are on, and the names of its `m.preserves` declarations. */
export interface Reductions {
  readonly on: readonly { readonly name: string; readonly howToSwitchOff: string | null }[];
  readonly preserved: readonly string[];
}

/** A violation or a value that the spec has only without some reductions. */
export interface Loss {
  /** For a value: the name of its `m.preserves`. The message of `violation` then shows the value. */
  readonly preserved: string | null;
  readonly violation: Violation;
  /** Whether a sample found it, so that a shorter trace may exist. */
  readonly isSampled: boolean;
}

/** A property or goal whose verdict depends on the shortcuts. A hidden violation is a loss instead. */
export interface ChangedVerdict {
  readonly name: string;
  readonly withShortcuts: PropertyVerdict;
  readonly withoutShortcuts: PropertyVerdict;
}

/** A search without some reductions. */
export interface ComparedSearch {
  /** The shortcuts that were off. */
  readonly off: readonly string[];
  readonly states: number;
  /** False if the model was too large, so that only its first levels or a sample were searched. */
  readonly isComplete: boolean;
  /** Violations come before values, and short traces before long ones. */
  readonly losses: readonly Loss[];
  /** Absent if there are none. */
  readonly changedVerdicts?: readonly ChangedVerdict[];
}

export function differs({ losses, changedVerdicts }: ComparedSearch): boolean {
  return losses.length > 0 || changedVerdicts !== undefined;
}

export interface ReductionsInput extends Reductions {
  readonly file: string;
  /** The parameter values from the command line, as `name=value`. */
  readonly given: readonly string[];
  /** `run` and `result` describe the check with all reductions. */
  readonly run: RunInfo;
  readonly result: SearchResult;
  /** The first search has all reductions off. */
  readonly searches: readonly ComparedSearch[];
  readonly statesMax: number;
  readonly seconds: number;
}

interface ReportedLoss {
  /** The kind of the lost violation, or `value` for a lost value of `m.preserves`. */
  readonly kind: ViolationKind | "value";
  readonly name: string;
  readonly message: string;
  readonly trace: readonly ReportedStep[];
}

interface ReportedSearch extends Omit<ComparedSearch, "losses"> {
  readonly losses: readonly ReportedLoss[];
}

/** The JSON report of `dscheck diff --reductions`. `verdict` and `states` belong to the check with all shortcuts. */
export interface ReductionsReport
  extends DoubtFields,
    Pick<RunInfo, "file" | "spec" | "parameters">,
    Pick<SearchResult, "verdict" | "states"> {
  /** The version of dscheck. */
  readonly dscheck: string;
  /** While this is 1, fields may be added, but never change. */
  readonly schemaVersion: number;
  /** Identifies this kind of report. */
  readonly kind: "diff-reductions";
  /** True if the shortcuts lose nothing and change no verdict; null if no difference was found, but the model was too large for a verdict. */
  readonly same: boolean | null;
  /** The names of the spec's `m.preserves`. */
  readonly preserved: readonly string[];
  /** The searches without some shortcuts. The first has all shortcuts off. */
  readonly searches: readonly ReportedSearch[];
  /** The duration of the run. */
  readonly time: { readonly wallSeconds: number };
  /** The failure because of a doubt, or null. */
  readonly error: ReportedError | null;
  /** The exit code; see docs/commands/CLI.md. */
  readonly exitCode: number;
}

/** Builds the document. As for two versions, its exit code is 0 for same, 1 for different and 152 for undecided. */
export function reductionsReport(input: ReductionsInput): ReductionsReport {
  const { run, result, searches } = input;
  const isDifferent = searches.some(differs);
  const same = isDifferent || searches[0].isComplete ? !isDifferent : null;
  return {
    dscheck: run.version,
    schemaVersion: FORMATS.report,
    kind: "diff-reductions",
    same,
    file: input.file,
    spec: run.spec,
    parameters: run.parameters,
    verdict: result.verdict,
    states: result.states,
    preserved: input.preserved,
    searches: searches.map((search) => ({
      ...search,
      losses: search.losses.map((loss) => reportedLoss(loss, run)),
    })),
    time: { wallSeconds: Math.round(input.seconds * 1000) / 1000 },
    error: null,
    exitCode: same === null ? 152 : same ? 0 : 1,
  };
}

function reportedLoss({ preserved, violation }: Loss, { networks }: RunInfo): ReportedLoss {
  const { kind, property, message, trace } = violation;
  return {
    kind: preserved === null ? kind : "value",
    name: preserved ?? property,
    message,
    trace: trace.map((step, at) => reportedStep(trace, step, at, networks, false)),
  };
}

/** Orders losses by importance; see `ComparedSearch.losses`. */
export function compareLosses(one: Loss, other: Loss): number {
  const byKind = Number(one.preserved !== null) - Number(other.preserved !== null);
  return byKind || one.violation.trace.length - other.violation.trace.length;
}
