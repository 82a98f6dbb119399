/** Collects the facts that explain why a trace makes no progress. No verdict depends on them. */

import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import { ask, evaluateAction } from "../evaluation/evaluate-spec.ts";
import { partsOf, Recorder } from "../evaluation/observe.ts";
import { readValues } from "./evaluate.ts";
import { fairnessOf, lacksFairness } from "./lasso-check.ts";
import { type Parts, readerOf, type Stepper, type Successor } from "./stepper.ts";
import type { IdleStep, ReadValue, Violation } from "./trace.ts";

/** A step that is no fault, and is enabled in the state at index `at` of a trace. */
interface EnabledStep extends Successor {
  readonly at: number;
  readonly isIdle: boolean;
}

/** The goal of a temporal property that a trace does not reach. */
interface OpenGoal {
  readonly property: PropertyDefinition;
  readonly bound: Record<string, unknown>;
}

/** Explains the states from the index `from` on: those of a loop, or only the last one. */
export function stallOf(
  stepper: Stepper,
  goal: OpenGoal,
  states: readonly Parts[],
  from: number,
): Pick<Violation, "reads" | "idleSteps" | "unfairSteps"> {
  const { model } = stepper;
  const enabled = stepsFrom(stepper, states, from);
  const moving = enabled.filter(({ isIdle }) => !isIdle);
  const unfair = moving.filter(({ instance }) => lacksFairness(model, instance.action));
  const fair = enabled.filter(({ instance }) => fairnessOf(model, instance.action.name) !== undefined);
  return {
    reads: goalReads(stepper, goal, states),
    ...idleAmong(stepper, states, fair),
    ...(unfair.length > 0 && { unfairSteps: [...new Set(unfair.map(({ text }) => text))] }),
  };
}

/** Explains a deadlock in the last state. */
export function idleStepsAtEnd(stepper: Stepper, states: readonly Parts[]): Pick<Violation, "idleSteps"> {
  return idleAmong(stepper, states, stepsFrom(stepper, states, states.length - 1));
}

function stepsFrom(stepper: Stepper, states: readonly Parts[], from: number): EnabledStep[] {
  return states.slice(from).flatMap((parts, offset) => {
    const here = stepper.keyOf(parts);
    return stepper
      .expand(parts)
      .successors.filter(({ fault }) => fault === null)
      .map((step) => ({ ...step, at: from + offset, isIdle: stepper.keyOf(step.parts) === here }));
  });
}

/** A step that has an effect in another outcome, or in another state of the loop, does not count as idle. */
function idleAmong(
  stepper: Stepper,
  states: readonly Parts[],
  steps: readonly EnabledStep[],
): Pick<Violation, "idleSteps"> {
  const idleSteps = [...Map.groupBy(steps, ({ text }) => text).values()]
    .filter((same) => same.every(({ isIdle }) => isIdle))
    .map((same) => withReads(stepper, states, same.at(-1)!));
  return idleSteps.length === 0 ? {} : { idleSteps };
}

function withReads(stepper: Stepper, states: readonly Parts[], step: EnabledStep): IdleStep {
  const { instance, argument, text, at } = step;
  // Fix the computed parameters, so that the reads for their other values are left out.
  const bound = instance.action.receive === null ? (argument as Record<string, unknown>) : instance.bound;
  const single = { ...instance, action: { ...instance.action, computed: [] }, bound };
  const recorder = new Recorder();
  evaluateAction(single, argument, partsOf(readerOf(states[at])), recorder, () => null);
  return { action: text, reads: readValues(stepper, states.slice(0, at + 1), recorder.reads, "action") };
}

/** Returns nothing if the goal is true in the last state, as it may be in a loop that violates `eventuallyAlways`. */
function goalReads(stepper: Stepper, { property, bound }: OpenGoal, states: readonly Parts[]): ReadValue[] {
  const recorder = new Recorder();
  const last = readerOf(states.at(-1)!);
  const answer = ask({ kind: property.kind, of: property }, bound, last, last, recorder);
  return answer === false ? readValues(stepper, states, recorder.reads, "state") : [];
}
