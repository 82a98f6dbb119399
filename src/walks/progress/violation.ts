/**
 * Turns a path into the report of a lasso or a stall. The path comes as a guide, and is tested again on a new engine.
 * Its steps are then replayed through the spec's functions, and `endingOf` checks a lasso against the definitions.
 */

import { endingOf } from "../../engine/step/lasso-check.ts";
import { stallOf } from "../../engine/step/stall.ts";
import { boundText } from "../../engine/step/step-text.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import type { Violation } from "../../engine/step/trace.ts";
import { missingFairnessOf } from "../../search/liveness/missing-fairness.ts";
import { type EncodedStep, isInside, traceOf } from "../../search/trace/counterexample.ts";
import { IMPURITY, impure } from "../../spec/errors.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { WalkTrace } from "../system.ts";
import { isSameState, pointsAfter, type TracePoint } from "./goals.ts";
import { type ProgressFinding, ProgressTest } from "./progress-test.ts";
import { STALL_RUN_COUNT } from "./run-styles.ts";
import { PATIENT, type StalledRun } from "./stalls.ts";

export interface TestedTrace {
  /** The states of the path, including those that a fair run has added. */
  readonly states: readonly Ids[];
  /** Null for an error, which a search of these states reports. */
  readonly violation: Violation | null;
}

/** Returns null if the path shows nothing. `known`: the failures that are already reported. */
export function testedPath(
  system: ModelSystem,
  path: WalkTrace<Ids>,
  known: readonly string[],
): TestedTrace | null {
  // After a change of the spec, a guide may lead through a step that stutters, throws or violates a constraint.
  const isStep = ({ to }: WalkTrace<Ids>["steps"][number], at: number): boolean =>
    to !== (path.steps[at - 1]?.to ?? system.starts[path.start]) && isInside(system.engine.checks, to);
  if (!path.steps.every(isStep)) return null;
  const meter = { steps: 0, mustStop: () => false };
  const finding = ProgressTest.of(system, { known, meter })?.atEndOf(path, PATIENT) ?? null;
  if (finding === null) return null;
  return {
    states: pointsAfter(-1, finding.end).map(({ ids }) => ids),
    violation: violationOf(system, finding),
  };
}

function violationOf(system: ModelSystem, finding: ProgressFinding): Violation | null {
  if (finding.kind === "error") return null;
  const { parts, transitions } = system.engine;
  const { goal, end } = finding;
  const loop = finding.kind === "lasso" ? finding.loop : [];
  const loopTo = end.index - loop.length;
  const points = pointsAfter(-1, end);
  const steps = [...points.slice(1, loopTo + 1).map((point) => stepTo(system, point)), ...loop];
  const stepper = new Stepper(transitions.values.declared);
  const states = points.map(({ ids }) => ids);
  const { trace, values } = traceOf({ parts, transitions, audit: null }, stepper, states, steps);
  const property = goal.check.property!;
  const { bound } = goal.instance;
  const common = {
    property: property.name,
    instance: boundText(bound),
    trace,
    ...stallOf(stepper, { property, bound }, values, loopTo),
    location: property.location,
    ...missingFairnessOf(stepper, property),
  };
  if (finding.kind === "stall") return { kind: "no-progress", ...common, message: stallText(finding.run) };
  const taken = steps.map(({ instance, outcome }) => ({
    instance: stepper.instances[instance.declared],
    argument: outcome.argument,
    fault: outcome.fault !== null,
  }));
  const ending = endingOf(stepper, property, bound, { states: values, steps: taken, loopTo });
  return { kind: "temporal", ...common, message: "", ending };
}

/** Returns the step that leads to a point, with its arguments. */
function stepTo({ engine: { transitions } }: ModelSystem, { before, step, ids }: TracePoint): EncodedStep {
  const { choice, isFault } = step!;
  const instance = transitions.instances[choice.instance.ordinal];
  const outcome = transitions
    .observe(instance, choice.message, before!.ids)
    .outcomes.find(({ steps, fault }) => {
      const to = transitions.replay.applyTo(steps, before!.ids);
      return to !== null && isSameState(to, ids) && (fault !== null) === isFault;
    });
  if (outcome === undefined)
    throw impure(`action ${instance.action.name}`, IMPURITY.action, instance.action.name);
  return { instance, outcome, to: ids };
}

function stallText({ sweeps, isBeyond, actions }: StalledRun): string {
  const where = isBeyond ? ", without faults and beyond the bounds," : ", without faults,";
  const end =
    actions.length === 0
      ? "One run ended where no fair action can change the state"
      : `The longest had ${sweeps} sweeps, and kept taking ${actions.join(", ")}`;
  return `From the last state, ${STALL_RUN_COUNT} runs of the fair actions${where} did not reach the goal. ${end}.`;
}
