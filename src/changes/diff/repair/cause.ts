/** Explains a bug by the first step of its trace that differs in the repair. */

import { interrupted } from "../../../base/os/interrupt.ts";
import { withComparison } from "../../../check/compare/compare.ts";
import { withValues } from "../../../check/options/changes.ts";
import type { EffectDifference } from "../../../engine/step/trace.ts";
import { comparisonSentences } from "../../../report/difference.ts";
import { inNotation } from "../../../report/notation.ts";
import type { RunInfo } from "../../../report/run-info.ts";
import { effectRows } from "../../../report/text/trace-text.ts";
import type { RepairCause } from "./repair-report.ts";
import type { CheckedSubject, ParameterOverrides, VersionUnderTest } from "./subject.ts";

/** `changes` select the model of the bug's check. Returns null if no step differs, or if the versions cannot be compared. */
export async function causeOf(
  { run, result, failure }: Pick<CheckedSubject, "run" | "result" | "failure">,
  { thread, parameters }: VersionUnderTest,
  changes: ParameterOverrides,
): Promise<RepairCause | null> {
  if (failure === null) return null;
  const { values } = await thread.call("declare", withValues(parameters, changes));
  const { path } = thread.source;
  const repair = { name: "the repair", path, options: { set: values }, varied: [], isRepair: true } as const;
  const compared = await withComparison(run, { ...result, violations: [failure] }, repair, interrupted);
  const [{ comparison, trace }] = compared.violations;
  if (comparison === undefined || !("step" in comparison)) return null;
  const { step } = comparison;
  const histories = onlyHistories(run, comparison.effects);
  return inNotation(run, () => {
    const rows = effectRows(trace[step], trace[step - 1], run.networks, true);
    return {
      step,
      story: comparisonSentences(comparison, trace),
      effects: [...rows.messages, ...rows.changes],
      ...(histories.length > 0 && { histories }),
    };
  });
}

/** Returns the histories in which a step differs; nothing if it differs in anything else. */
export function onlyHistories({ declared }: RunInfo, effects: readonly EffectDifference[]): string[] {
  const histories = declared.variables.flatMap(({ name, role }) => (role === "history" ? name : []));
  const names = effects.map((effect) => ("path" in effect ? /^[^.[]*/.exec(effect.path)![0] : ""));
  return names.every((name) => histories.includes(name)) ? [...new Set(names)] : [];
}
