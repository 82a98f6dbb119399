/** The line in which `--watch` compares a result with the previous one. It ignores time, memory and line numbers. */

import { grouped } from "../../base/text/layout.ts";
import { logLine } from "../../base/text/printable.ts";
import { changedPairs } from "../../changes/diff/paired.ts";
import { queuedOf } from "../../report/counts.ts";
import type { CheckReport } from "../../report/formats/json.ts";

/** Names as many differences as fit the width, and at least one. */
export function differenceLine(before: CheckReport, after: CheckReport, width: number): string {
  const all = differences(before, after);
  if (all.length === 0) return "The verdict and the counts are the same as before.";
  const lines = all.map((_, at) => {
    const shown = [...all.slice(0, at + 1), ...(at + 1 < all.length ? ["..."] : [])];
    return logLine(`Changed: ${shown.join("; ")}`);
  });
  return lines.findLast((line) => line.length <= width) ?? lines[0];
}

/** Returns the differences, the most important first. */
function differences(before: CheckReport, after: CheckReport): string[] {
  const changed = (factsOf: (report: CheckReport) => Record<string, unknown>): string[] =>
    changedPairs([before, after], (report) => Object.entries(factsOf(report))).map(
      (pair) => `${pair.name} ${valueText(pair.old)} -> ${valueText(pair.new)}`,
    );
  const verdict = changed(({ conclusion }) => ({ verdict: conclusion.kind }));
  // The other facts of two runs are not comparable if the runs ended for different reasons.
  if (verdict.length > 0) return verdict;
  const areComplete = [before, after].every((report) => report.error === null && queuedOf(report) === 0);
  return [
    ...changed(({ violations: [first] }) => ({ failure: first?.property, steps: first?.steps })),
    ...changed(({ types, notes = [] }) => ({ "type errors": types?.mistakes.length, notes: notes.length })),
    ...(areComplete ? [...changed(propertyVerdicts), ...changed(actionUses)] : []),
    ...changed(({ states, reduce }) => ({ states: states.distinct, "sets of states": reduce?.sets?.stored })),
    ...changed(({ states: { depth, generated } }) => ({ depth, generated })),
  ];
}

function propertyVerdicts({ properties }: CheckReport): Record<string, string> {
  return Object.fromEntries(properties.map(({ name, verdict }) => [name, verdict]));
}

function actionUses({ coverage }: CheckReport): Record<string, string> {
  const actions = Object.entries(coverage.actions);
  return Object.fromEntries(
    actions.map(([name, { enabled }]) => [name, enabled > 0 ? "enabled" : "never enabled"]),
  );
}

function valueText(value: unknown): string {
  return typeof value === "number" ? grouped(value) : String(value ?? "none");
}
