/** The wording of a replay's result, for all formats: what was replayed, what failed, and whether the claim is met. */

import { plural } from "../../base/text/layout.ts";
import type { StepDifference, ValueDifference, Violation } from "../../engine/step/trace.ts";
import { formerModelInWords } from "../former-model.ts";
import type { SummaryLine } from "../outcome.ts";
import type { Expected, RunInfo } from "../run-info.ts";

/** The fields of a replay's JSON report that these lines describe. formats/replay-json.ts explains them. */
export interface ReplaySummary {
  readonly scenario: string | null;
  readonly overridden: readonly {
    readonly parameter: string;
    readonly scenario: unknown;
    readonly used: unknown;
  }[];
  readonly findings: readonly (Pick<Violation, "kind" | "property" | "instance" | "message"> & {
    readonly step: number;
  })[];
  readonly reached: readonly string[];
  readonly outside: readonly { readonly step: number; readonly constraint: string }[];
  readonly differences?: readonly StepDifference[];
  readonly expected: (Expected & { readonly why: string | null }) | null;
}

const DIFFERENCES_MAX = 5;

/** Returns the lines of the outcome. Adds one about the model, which the terminal prints under its title. */
export function replayLines(run: RunInfo, report: ReplaySummary, ending: Violation): SummaryLine[] {
  const model = modelInWords(run, report);
  return [...outcomeLines(report, ending), ...(model.length === 0 ? [] : [{ label: "Model", text: model }])];
}

/** Says how the model differs from the one that the scenario names. */
export function modelInWords(run: RunInfo, { overridden }: ReplaySummary): string[] {
  return [
    ...formerModelInWords(run),
    ...overridden.map(
      ({ parameter, scenario, used }) =>
        `${parameter}=${used} is set on the command line; the scenario has ${scenario ?? "the default"}`,
    ),
  ];
}

/** `ending` is the failure in the last state, which the trace's headline names. */
export function outcomeLines(report: ReplaySummary, ending: Violation): SummaryLine[] {
  const steps = ending.trace.length - 1;
  const source = report.scenario === null ? "" : ` of ${report.scenario}`;
  const how =
    report.differences === undefined
      ? ""
      : " with --steps-only. The trace and the outcome come from the current spec, not from the recorded values";
  const outside = report.outside.map(
    ({ step, constraint }) =>
      `the constraint ${constraint} excludes the state after step ${step}; dscheck check does not explore the successors of that state`,
  );
  return [
    { label: "Replayed", text: [`${plural(steps, "step")}${source}${how}`] },
    { label: "Differs", text: differencesInWords(report) },
    { label: "Also", text: otherFindings(report, ending, steps) },
    { label: "Outside", text: outside },
    { label: "Reached", text: report.reached.length === 0 ? [] : [report.reached.join(", ")] },
    { label: "Claim", text: [claimInWords(report)] },
  ].filter(({ text }) => text.length > 0);
}

function claimInWords({ expected }: ReplaySummary): string {
  if (expected === null) return "none";
  return `${expected.outcome}: ${expected.met ? "met" : `NOT MET, because ${expected.why}`}`;
}

export function differenceText({ path, recorded, now }: ValueDifference): string {
  return `${path}: the trace has ${recorded}, but the spec gives ${now}`;
}

function differencesInWords({ differences = [] }: ReplaySummary): string[] {
  const texts = differences.slice(0, DIFFERENCES_MAX).map((difference) => {
    const where = difference.step === 0 ? "initial state" : `step ${difference.step}`;
    return `${where}, ${differenceText(difference)}`;
  });
  const more = differences.length - DIFFERENCES_MAX;
  return more > 0 ? [...texts, `${plural(more, "more value")}; --format json lists them all`] : texts;
}

/** Describes each failure other than the final one (`ending`), and lists the steps after which it occurs. */
function otherFindings({ findings }: ReplaySummary, ending: Violation, last: number): string[] {
  const stepsOf = new Map<string, number[]>();
  for (const { step, kind, property, instance, message } of findings) {
    if (step === last && kind === ending.kind && property === ending.property) continue;
    const what =
      kind === "deadlock"
        ? "a deadlock occurs"
        : kind === "invariant" || kind === "step"
          ? `${property}${instance} is violated`
          : `${property}${instance} ${kind === "assertion" ? "fails the assertion" : "throws"} ${JSON.stringify(message)}`;
    stepsOf.getOrInsert(what, []).push(step);
  }
  return [...stepsOf].map(([what, steps]) =>
    steps.length === 1 && steps[0] === 0
      ? `${what} in the initial state`
      : `${what} after step${steps.length === 1 ? "" : "s"} ${steps.join(", ")}`,
  );
}
