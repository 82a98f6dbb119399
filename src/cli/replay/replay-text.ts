/** Formats a replay as text: the spec, the trace, the failure in its last state, and whether the claim is met. */

import { differenceText, type ReplayReport } from "../../report/formats/replay-json.ts";
import { formerModelInWords } from "../../report/former-model.ts";
import { hang, plural } from "../../report/layout.ts";
import { logLine } from "../../report/printable.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { causeLines, type TextOptions, violationLines } from "../../report/text/trace-text.ts";
import type { Violation } from "../../step/trace.ts";
import { addTo } from "../../util/maps.ts";

const DIFFERENCES_MAX = 5;

/** `ending` holds the trace. If the last state of the trace has a violation, `ending` also describes that. */
export function replayText(
  run: RunInfo,
  report: ReplayReport,
  ending: Violation,
  options: TextOptions,
): string {
  const { paint, width } = options;
  const settings = Object.entries(run.parameters).map(([name, value]) => `${name}=${value}`);
  const title = [
    paint.strong(logLine(`${run.spec}  ${run.file}`)),
    ...(settings.length === 0 ? [] : hang("  ", settings.join("  "), width)),
    ...formerModelInWords(run).flatMap((text) => hang("  ", text, width)),
    ...report.overridden.flatMap(({ parameter, scenario, used }) =>
      hang(
        "  ",
        `${parameter}=${used} is set on the command line; the scenario has ${scenario === null ? "the default" : scenario}`,
        width,
      ),
    ),
  ];
  const blocks = [
    title,
    violationLines(ending, run, { ...options, omitsCause: true }, "replay"),
    [...causeLines(ending, run, options), ...lastLines(report, ending, options)],
  ];
  return `${blocks.map((lines) => lines.join("\n").replace(/\n+$/, "")).join("\n\n")}\n`;
}

function lastLines(report: ReplayReport, ending: Violation, { paint, width }: TextOptions): string[] {
  const steps = report.trace.length - 1;
  const lines: string[] = [];
  const say = (label: string, text: string, colour: (text: string) => string = (line) => line): void => {
    lines.push(...hang(label.padEnd(10), text, width).map(colour));
  };
  const { differences } = report;
  const source = report.scenario === null ? "" : ` of ${report.scenario}`;
  const how =
    differences === undefined
      ? ""
      : " with --steps-only. The trace and the outcome come from the current spec, not from the recorded values";
  say("Replayed", `${plural(steps, "step")}${source}${how}`);
  for (const difference of differences?.slice(0, DIFFERENCES_MAX) ?? []) {
    const where = difference.step === 0 ? "initial state" : `step ${difference.step}`;
    say("Differs", `${where}, ${differenceText(difference)}`, paint.unsure);
  }
  const more = (differences?.length ?? 0) - DIFFERENCES_MAX;
  if (more > 0) say("Differs", `${plural(more, "more value")}; --format json lists them all`, paint.unsure);
  for (const text of otherFindings(report, ending, steps)) say("Also", text, paint.unsure);
  for (const { step, constraint } of report.outside)
    say(
      "Outside",
      `the constraint ${constraint} excludes the state after step ${step}; dscheck check does not explore the successors of that state`,
      paint.unsure,
    );
  if (report.reached.length > 0) say("Reached", report.reached.join(", "));
  const { expected } = report;
  if (expected === null) say("Claim", "none");
  else if (expected.met) say("Claim", `${expected.outcome}: met`, paint.good);
  else say("Claim", `${expected.outcome}: NOT MET, because ${expected.why}`, paint.bad);
  return lines;
}

/** Describes each failure other than the final one (`ending`), and lists the steps after which it occurs. */
function otherFindings({ findings }: ReplayReport, ending: Violation, last: number): string[] {
  const stepsOf = new Map<string, number[]>();
  for (const { step, kind, property, instance, message } of findings) {
    if (step === last && kind === ending.kind && property === ending.property) continue;
    const what =
      kind === "deadlock"
        ? "a deadlock occurs"
        : kind === "invariant" || kind === "step"
          ? `${property}${instance} is violated`
          : `${property}${instance} ${kind === "assertion" ? "fails the assertion" : "throws"} ${JSON.stringify(message)}`;
    addTo(stepsOf, what, step);
  }
  return [...stepsOf].map(([what, steps]) =>
    steps.length === 1 && steps[0] === 0
      ? `${what} in the initial state`
      : `${what} after step${steps.length === 1 ? "" : "s"} ${steps.join(", ")}`,
  );
}
