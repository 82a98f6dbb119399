/** Reconstructs the steps of `m.startAfter` that lead to the first state of a trace, so that the viewer can draw them. */
import { stepChoice } from "./choice.ts";
import type { Parts, Stepper, Successor } from "./stepper.ts";
import { BLANK_STEP, type TraceStep } from "./trace.ts";
import { actionStep, enabledIn } from "./trace-step.ts";

/** Returns the field `given` for the first step of a trace that starts in `start`. */
export function givenBefore(stepper: Stepper, start: Parts): Pick<TraceStep, "given"> {
  const path = stepper.model.givenSteps.length === 0 ? null : pathTo(stepper, start);
  if (path === null) return {};
  const states = [path[0].from, ...path.map(({ parts }) => parts)];
  const given = states.map((parts, at) => ({
    ...(at === 0 ? BLANK_STEP : actionStep(stepper, path[at - 1])),
    step: at - path.length,
    state: stepper.stateOf(parts),
    enabled: enabledIn(stepper, parts),
    choice: at === 0 ? null : stepChoice(stepper, path[at - 1]),
  }));
  return { given };
}

/** A given step may have several outcomes, so the path is chosen backwards from its end. Null if there is none. */
function pathTo(stepper: Stepper, end: Parts): Successor[] | null {
  const levels = stepper.model.givenSteps.map((): Successor[] => []);
  stepper.initialStates((step, at) => levels[at].push(step));
  const path: Successor[] = [];
  for (const level of levels.toReversed()) {
    const key = stepper.keyOf(path[0]?.from ?? end);
    const step = level.find(({ parts }) => stepper.keyOf(parts) === key);
    if (step === undefined) return null;
    path.unshift(step);
  }
  return path;
}
