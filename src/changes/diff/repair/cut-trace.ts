/**
 * Follows the trace of a bug in its repair, to see what blocks it there. A guard may be a repair. A budget, a bound or a
 * constraint only ends the search sooner. Runs in the thread of the repair.
 */

import { firstByKey } from "../../../base/maps.ts";
import { messagesFor } from "../../../engine/evaluation/instances.ts";
import { argumentsOf, callText } from "../../../engine/step/step-text.ts";
import { type Parts, type Refused, readerOf, Stepper, type Successor } from "../../../engine/step/stepper.ts";
import type { AttemptedStep, Violation } from "../../../engine/step/trace.ts";
import type { Model } from "../../../spec/model/model.ts";

/** Several messages or outcomes may match a step. At most this many states continue. */
const STATES_MAX = 200;

export interface CutStep {
  /** Counts from 1. */
  readonly number: number;
  readonly text: string;
}

/** The result of trying one step in some states. */
interface Tried {
  readonly successors: Successor[];
  /** Whether a budget, a bound or a constraint refused the step in one of them. */
  isCut: boolean;
}

/** A step of the bug's trace, in the names of the repair. */
interface Wanted extends AttemptedStep {
  /** The actions that may take it. */
  readonly actions: readonly string[];
  /** The text that follows the action's name, such as `(n1)`. */
  readonly call: string;
}

/**
 * Returns the first step that the model cannot take, if a budget, a bound or a constraint refuses it; else null.
 * `oldActions` are those of the bug. If one of them is gone, any new action may be the same under another name.
 */
export function cutStepOf(
  model: Model,
  { trace, failedStep }: Violation,
  oldActions: readonly string[],
): CutStep | null {
  const present = model.actions.map(({ name }) => name);
  const added = present.filter((name) => !oldActions.includes(name));
  const steps = [...trace.slice(1), ...(failedStep ? [failedStep] : [])].map((step): Wanted => {
    const name = String(step.actionName);
    return {
      ...step,
      actions: present.includes(name) ? [name] : added,
      call: String(step.action).slice(name.length),
    };
  });
  // The trace may deliver a message that only the repair ignores. But on a FIFO link, a kept message may be in the way.
  const [dropping, keeping] = [false, true].map((keepsIgnored) => new Stepper(model, { keepsIgnored }));
  return follow(dropping, steps) ?? follow(keeping, steps);
}

function follow(stepper: Stepper, steps: readonly Wanted[]): CutStep | null {
  let states = stepper.initialStates();
  for (const [at, step] of steps.entries()) {
    const tried: Tried = { successors: [], isCut: false };
    for (const state of states) tryStep(stepper, state, step, tried);
    if (tried.successors.length === 0) {
      const isCut = tried.isCut || isPossibleWithFullBudgets(stepper, states, step);
      return isCut ? { number: at + 1, text: String(step.action) } : null;
    }
    const next = closestTo(step, tried.successors).map(({ parts }) => parts);
    states = firstByKey(next, (parts) => stepper.keyOf(parts)).slice(0, STATES_MAX);
  }
  return null;
}

/** A guard may ask how much of a budget is left, and then acts like a lower budget. */
function isPossibleWithFullBudgets(stepper: Stepper, states: readonly Parts[], step: Wanted): boolean {
  const [start] = stepper.declaredStates();
  const isBudget = (slot: number): boolean => stepper.variableAt(slot).role === "budget";
  const tried: Tried = { successors: [], isCut: false };
  for (const state of states)
    tryStep(
      stepper,
      state.map((part, slot) => (isBudget(slot) ? start[slot] : part)),
      step,
      tried,
    );
  return tried.successors.length > 0;
}

function tryStep(stepper: Stepper, state: Parts, step: Wanted, tried: Tried): void {
  const isExpanded = stepper.isInside(state);
  for (const instance of stepper.instances.filter(({ action }) => step.actions.includes(action.name)))
    for (const message of messagesFor(instance, readerOf(state))) {
      const { successors, refused, cut } = stepper.expandBy(instance, message, state);
      const isWanted = (one: Refused): boolean => hasArgumentsOf(step, one);
      const matching = successors.filter(isWanted);
      if (isExpanded) tried.successors.push(...matching);
      else tried.isCut ||= matching.length > 0;
      tried.isCut ||= refused.some(isWanted);
      // `refused` omits faults, and the steps whose range a bound has cut.
      tried.isCut ||= cut && refused.length === 0;
    }
}

/** Compares the ends of a message, or else the arguments that both versions have. A repair may add or remove one. */
function hasArgumentsOf(step: Wanted, { instance, argument }: Refused): boolean {
  if (instance.action.receive !== null) return callText(instance, argument) === step.call;
  return Object.entries(argumentsOf(instance, argument)).every(
    ([name, value]) =>
      !Object.hasOwn(step.arguments, name) || JSON.stringify(value) === JSON.stringify(step.arguments[name]),
  );
}

/** Prefers the same arguments. They may all differ, because a repair may change its messages. */
function closestTo(step: AttemptedStep, successors: readonly Successor[]): readonly Successor[] {
  const wanted = JSON.stringify(step.arguments);
  const same = successors.filter((one) => JSON.stringify(argumentsOf(one.instance, one.argument)) === wanted);
  return same.length > 0 ? same : successors;
}
