/** The JSON report of a replay, which `replay()` also returns. Within one `schemaVersion`, fields are only added. */
import type { StepDifference, TraceStep, Violation, ViolationKind } from "../../engine/step/trace.ts";
import type { DoubtFields } from "../doubts.ts";
import type { Expected, RunInfo, TlaFiles } from "../run-info.ts";
import { effectRows } from "../text/trace-text.ts";
import type { FailureFields, ReportedError, SCHEMA_VERSION } from "./json.ts";
import { type ReportedStep, reportedStep } from "./json-step.ts";

/** One step in the result of `replay`. */
export interface ReplayedStep extends ReportedStep {
  /** The step's messages and changes, one per line, as in the text report. */
  readonly told: readonly string[];
  /** The action instances that are enabled after the step, such as `Timeout(n1)`. */
  readonly enabled: readonly string[];
  /** What fails after the step. Each item is a property's name, the name of an action that throws, or `deadlock`. */
  readonly failed: readonly string[];
}

/** A failure at any step of the replay. */
export interface ReplayFinding extends Pick<Violation, "explanation" | FailureFields> {
  readonly step: number;
  readonly kind: Exclude<ViolationKind, "scenario" | "no-progress">;
}

export interface ReplayExpected extends Expected {
  /** Why the replay did not have the expected outcome; null if it did. */
  readonly why: string | null;
}

/** A parameter whose value differs from the scenario's. */
export interface Override {
  readonly parameter: string;
  /** The scenario's value; null if the scenario uses the default. */
  readonly scenario: number | boolean | string | null;
  readonly used: number | boolean | string;
}

/** The JSON report of a replay. */
export interface ReplayReport extends TlaFiles, DoubtFields {
  /** The version of dscheck. */
  readonly dscheck: string;
  /** Within one version, fields may be added, but never change. */
  readonly schemaVersion: typeof SCHEMA_VERSION;
  /** The spec's name. */
  readonly spec: string;
  /** The path of the spec. */
  readonly file: string;
  /** The scenario's path; null if the steps were passed to `replay()`. */
  readonly scenario: string | null;
  /** The command that repeats the replay, if there is one. */
  readonly command: string | null;
  /** The values of all parameters. */
  readonly parameters: RunInfo["parameters"];
  /** The parameters whose values differ from the scenario's. */
  readonly overridden: readonly Override[];
  /** The initial state, and then the steps. */
  readonly trace: readonly ReplayedStep[];
  /** The failures, in the order of the steps. */
  readonly findings: readonly ReplayFinding[];
  /** Reachability properties that are true at the end. */
  readonly reached: readonly string[];
  /** The steps that lead to a state outside a constraint. A check would not expand such a state. */
  readonly outside: readonly { readonly step: number; readonly constraint: string }[];
  /** Set if the replay tolerated differences from a recorded trace. Each value is listed at its first difference. */
  readonly differences?: readonly StepDifference[];
  /** The scenario's claim, and whether it was met; null without a claim. */
  readonly expected: ReplayExpected | null;
  /** The error that failed the replay, or null. */
  readonly error: ReportedError | null;
  /** The exit code; see docs/commands/CLI.md. */
  readonly exitCode: number;
}

export function replayedSteps(
  trace: readonly TraceStep[],
  findings: readonly ReplayFinding[],
  networks: readonly string[],
  fullStates: boolean,
): ReplayedStep[] {
  return trace.map((step, at) => ({
    ...reportedStep(trace, step, at, networks, fullStates),
    told: at === 0 ? [] : effectLines(step, trace[at - 1], networks),
    enabled: step.enabled,
    failed: [...new Set(findings.filter((finding) => finding.step === at).map(({ property }) => property))],
  }));
}

/** Returns lines such as `sent n1->n2 Vote {term: 1}` and `server[n1].role: follower -> candidate`. */
export function effectLines(step: TraceStep, before: TraceStep, networks: readonly string[]): string[] {
  const { messages, changes } = effectRows(step, before, networks);
  return [
    ...messages.map(([direction, message]) => `${direction} ${message?.replace("  ", " ")}`),
    ...changes.map(([path, change]) => `${path}: ${change}`),
  ];
}
