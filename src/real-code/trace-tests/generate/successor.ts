/** Repeats a step of the engine with the stepper, which knows the step's arguments and messages. */

import type { Parts, Stepper, Successor } from "../../../engine/step/stepper.ts";
import { RuleError } from "../../../spec/errors.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { WalkStep } from "../../../walks/system.ts";
import type { TestedSystem } from "./tested-system.ts";

export function valuesOf({ walked }: TestedSystem, state: Ids): Parts {
  const { parts } = walked.engine;
  return Array.from(state, (id, slot) => parts.value(parts.kindAt[slot], id));
}

/** The step must be enabled. Throws a RuleError if the action now gives another state. */
export function successorOf(
  stepper: Stepper,
  system: TestedSystem,
  from: Ids,
  step: WalkStep<Ids>,
): Successor {
  const instance = system.instanceOf(step.choice);
  const after = valuesOf(system, step.to);
  const { successors } = stepper.expandBy(instance, system.messageOf(step.choice), valuesOf(system, from));
  const fitting = successors.filter(({ parts }) =>
    parts.every((part, slot) => stepper.isEqual(part, after[slot])),
  );
  if (fitting.length === 0)
    throw new RuleError(
      `action ${instance.action.name} gave different successors for the same state; actions must not read time, Math.random or module variables`,
    );
  // Several arguments may lead to one state. Each of them then has a step of its own.
  const rivals = fitting.length === 1 ? [] : system.steps(from, step.choice).slice(0, step.outcome);
  const rank = rivals.filter(({ to }) => to.every((id, slot) => id === step.to[slot])).length;
  return fitting[Math.min(rank, fitting.length - 1)];
}
