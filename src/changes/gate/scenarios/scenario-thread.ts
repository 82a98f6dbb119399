/**
 * The thread program that replays a scenario of the configuration.
 *
 * A scenario that claims `holds` or `reached` must meet its claim. One that claims a failure is the counterexample of a
 * repaired bug: nothing may fail along it. The spec may refuse one of its steps, because most repairs do just that.
 * But an unrelated change can do so too, and the remaining steps then test nothing. So the file must name an early step.
 */

import { wrongOption } from "../../../base/errors.ts";
import { plural } from "../../../base/text/layout.ts";
import { readText } from "../../../check/command-line/files.ts";
import { type FileRequest, runReplay } from "../../../check/replay/run-replay.ts";
import { readScenario } from "../../../check/trace-files/scenario-file.ts";
import { supposing } from "../../../engine/evaluation/evaluate-spec.ts";
import { runScenario, type ScenarioClaim, ScenarioError } from "../../../engine/step/scenario.ts";
import { actionText } from "../../../engine/step/step-text.ts";
import type { Stepper } from "../../../engine/step/stepper.ts";
import type { ReportInput } from "../../../report/formats/report-input.ts";
import { muted } from "../../../sanitizer/patches/spec-console.ts";
import { membersOf, nameOfId } from "../../../spec/values/ids.ts";

export interface ScenarioResult {
  readonly message: string;
  /** The trace of a scenario that has failed; null if it has passed. */
  readonly failed: ReportInput | null;
}

export async function replayScenario(file: string): Promise<ScenarioResult> {
  const request = { ...readScenario(file, readText(file)), fullStates: false };
  const { claim, scenario } = request;
  if (claim === null)
    throw wrongOption(`${file}: this scenario claims nothing; add a line such as "expect: holds"`);
  if (claim.outcome === "holds" || claim.outcome === "reached") {
    const { report, input } = await runReplay(request, {}, "command");
    const { why } = report.expected!;
    if (why !== null) return { message: `expected ${claim.text}, but ${why}`, failed: input };
    return { message: `${claim.text} is met, ${plural(scenario.steps.length, "step")}`, failed: null };
  }
  let end: End = { step: scenario.steps.length, isFailure: true };
  const lengthWith = (stepper: Stepper): number => {
    // If the spec throws, the replay of all steps reports that.
    end = muted(() => supposing(() => endOf(stepper, request, claim))) ?? end;
    const refused = end.isFailure ? undefined : scenario.steps[end.step]?.action;
    if (refused !== undefined && isStale(refused, stepper))
      throw wrongOption(
        `${file}: the spec has no step ${refused} in any state; update the ids and arguments of step ${end.step + 1}`,
      );
    return end.step;
  };
  const { input, report } = await runReplay({ ...request, lengthWith }, {}, "command");
  if (end.isFailure) {
    const why = `this counterexample fails after step ${end.step}`;
    const expected = { outcome: "repaired", met: false };
    const replay = { ...report, expected: { ...expected, why } };
    return { message: why, failed: { ...input, expected, replay } };
  }
  const { length } = scenario.steps;
  if (end.step === length) return { message: `nothing fails in ${plural(length, "step")}`, failed: null };
  const refused = end.step + 1;
  const message = `the spec refuses step ${refused} of ${length}, ${scenario.steps[end.step].action}`;
  // A refusal of the failing step is the repair itself, unless no step has run at all.
  if (refused >= (request.refusedAt ?? Math.max(2, length))) return { message, failed: null };
  throw wrongOption(
    `${file}: ${message}, so the scenario stops before its failure. If the repair forbids that step, write the line "refusedAt: ${refused}" in this file; otherwise update the steps`,
  );
}

/** The step of the first failure, or else the last step that the spec takes. */
interface End {
  readonly step: number;
  readonly isFailure: boolean;
}

function endOf(stepper: Stepper, { scenario }: Pick<FileRequest, "scenario">, claim: ScenarioClaim): End {
  try {
    // The check that found the trace may accept deadlocks.
    const failure = runScenario(stepper, scenario).findings.find(
      ({ kind, name, isWarning }) =>
        (!isWarning || name === claim.name) && (kind !== "deadlock" || claim.outcome === "deadlock"),
    );
    return { step: failure?.step ?? scenario.steps.length, isFailure: failure !== undefined };
  } catch (error) {
    if (!(error instanceof ScenarioError) || error.step === 0 || error.reason.kind === "ambiguous")
      throw error;
    return endOf(
      stepper,
      { scenario: { ...scenario, steps: scenario.steps.slice(0, error.step - 1) } },
      claim,
    );
  }
}

/** Tells a step that a repaired spec refuses from one that no state could take, because its ids or arguments have changed. */
function isStale(step: string, { instances, model }: Stepper): boolean {
  const ids = model.idSets.flatMap((set) => membersOf(set).map(nameOfId));
  return !instances.some((instance) => {
    const { name, receive, computed, call } = instance.action;
    if (step !== name && !step.startsWith(`${name}(`)) return false;
    // The arguments of a TLA+ action are known only in a state.
    if (call !== undefined || model.frontEnd !== null) return true;
    if (receive !== null) {
      const ends = step.slice(name.length + 1, -1).split("->");
      return ends.every((end) => ids.includes(end));
    }
    const fixed = actionText(instance, instance.bound);
    if (computed.length === 0) return step === fixed;
    return step.startsWith(fixed === name ? `${name}(` : `${fixed.slice(0, -1)}, `);
  });
}
