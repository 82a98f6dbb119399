/** Builds the whole state graph of a small model with the spec's own functions, and without symmetry. */

import { processKey } from "../../engine/step/lasso-check.ts";
import type { Parts, Stepper } from "../../engine/step/stepper.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";

/** These limits keep the work to about a second. They are counts, so that the result does not depend on the machine. */
const STATES_MAX = 2_000;
const EVALUATIONS_MAX = 20_000;
/** The size of all successors together. A value such as a log may grow with each step. */
const BYTES_MAX = 250_000;

export const NO_PROCESS = -1;

export interface SmallGraph {
  readonly states: readonly Parts[];
  readonly initial: readonly number[];
  /** By state: the steps that change it. A fault has NO_PROCESS. */
  readonly steps: readonly (readonly { readonly to: number; readonly process: number }[])[];
  /** By process: its action, or one action of its group. */
  readonly actions: readonly ActionDefinition[];
}

/** Returns null if the model is too large, or if an action throws. */
export function smallGraphOf(stepper: Stepper): SmallGraph | null {
  const states: Parts[] = [];
  const actions: ActionDefinition[] = [];
  const steps: SmallGraph["steps"][number][] = [];
  const [numbers, processes] = [new Map<string, number>(), new Map<string, number>()];
  let byteCount = 0;
  const numberOf = (parts: Parts): number => {
    const key = stepper.keyOf(parts);
    byteCount += key.length;
    return numbers.getOrInsertComputed(key, () => states.push(parts) - 1);
  };
  const statesMax = Math.min(STATES_MAX, EVALUATIONS_MAX / stepper.instances.length);
  const starts = stepper.initialStates();
  if (starts.length > statesMax) return null;
  const initial = starts.filter((parts) => stepper.isInside(parts)).map(numberOf);
  let stepCount = 0;
  for (let from = 0; from < states.length; from++) {
    const { successors, errors } = stepper.expand(states[from]);
    stepCount += successors.length;
    const isTooLarge = states.length > statesMax || stepCount > EVALUATIONS_MAX || byteCount > BYTES_MAX;
    if (errors.length > 0 || isTooLarge) return null;
    const own = successors
      .filter(({ parts }) => stepper.isInside(parts))
      .map(({ parts, instance, argument, fault }) => {
        const to = numberOf(parts);
        if (fault !== null) return { to, process: NO_PROCESS };
        const key = processKey(stepper, instance, argument);
        return { to, process: processes.getOrInsertComputed(key, () => actions.push(instance.action) - 1) };
      });
    steps.push(own.filter(({ to }) => to !== from));
  }
  return { states, initial, steps, actions };
}
