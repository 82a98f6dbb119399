/**
 * The behaviours of a small model as an explicit labelled transition system, for comparing two versions of a spec
 * (inclusion.ts). States are numbers, and an observer gives each step its label. No reduction or symmetry is applied:
 * all steps come from the spec's own functions (engine/step/stepper.ts).
 *
 * State 0 (BEFORE) is an artificial root. Its steps lead to the initial states, so that their observed values are part
 * of the behaviour. If the end of a behaviour is observed, it is a step to state 1 (ENDED). The other states are
 * numbered and expanded in breadth-first order. If the limit is reached, only the states below `expandedCount` have
 * steps. As in a check, a state outside the constraint can be entered but is not expanded.
 */

import { BreadthFirstQueue } from "../../base/breadth-first.ts";
import type { Parts, Stepper, Successor } from "../../engine/step/stepper.ts";
import { MemoizedSteps, type NumberedSuccessor, type Numbers } from "./memoized-steps.ts";

export const BEFORE = 0;
export const ENDED = 1;
const FIRST = 2;

/** The label of a step that the observer does not see. */
export const HIDDEN = 0;

/** Why a state has no successor. "bound" means that a bound, a budget or a constraint blocks every step. */
export type TerminalKind = "final" | "deadlock" | "bound";

/** Labels initial states, steps and ends. Steps with equal labels are indistinguishable; "" hides the step. */
export interface Observer {
  readonly initial: (parts: Parts) => string;
  readonly step: (before: Parts, successor: Successor) => string;
  readonly end: (how: TerminalKind) => string;
}

export interface TransitionSystem {
  /** The number of states, including BEFORE and ENDED. */
  readonly stateCount: number;
  /** States below this number have all their steps. Equal to `stateCount` unless a limit was reached. */
  readonly expandedCount: number;
  /** The steps of state s have the indexes [firstStep[s], firstStep[s + 1]). */
  readonly firstStep: Int32Array;
  /** `label`, `target` and `choice` are indexed by step. `choice` selects a Stepper's successor or initial state. */
  readonly label: Int32Array;
  readonly target: Int32Array;
  readonly choice: Int32Array;
  /** The text of each label. Label 0 (HIDDEN) has the empty text. */
  readonly labels: readonly string[];
}

export function isComplete({ expandedCount, stateCount }: TransitionSystem): boolean {
  return expandedCount === stateCount;
}

export function sizeOf(system: TransitionSystem): { states: number; steps: number; isComplete: boolean } {
  // Do not count BEFORE and ENDED, or the steps from BEFORE to the initial states.
  const steps = system.label.length - system.firstStep[1];
  return { states: system.stateCount - FIRST, steps, isComplete: isComplete(system) };
}

/** Explores the model until it has found more than `statesMax` states. Throws a RuleError on a spec error. */
export function behavioursOf(stepper: Stepper, observer: Observer, statesMax: number): TransitionSystem {
  const labels = new Labels();
  const steps = { firstStep: [0], label: [] as number[], target: [] as number[], choice: [] as number[] };
  /** Adds the steps of the next state. A step with the same label and target as an earlier one is dropped. */
  const addState = (all: readonly (readonly [label: number, target: number])[]): void => {
    const seen = new Set<number>();
    for (const [choice, [label, target]] of all.entries()) {
      const key = label * 2 ** 26 + target;
      if (seen.has(key)) continue;
      seen.add(key);
      steps.label.push(label);
      steps.target.push(target);
      steps.choice.push(choice);
    }
    steps.firstStep.push(steps.label.length);
  };
  const memoized = new MemoizedSteps(stepper);
  const states = new BreadthFirstQueue<Numbers>();
  const enter = (state: Numbers): number => FIRST + states.add(state.join(), state);
  addState(
    stepper
      .initialStates()
      .map((parts) => [labels.idOf(observer.initial(parts)), enter(memoized.numbersOf(parts))]),
  );
  // ENDED has no steps.
  addState([]);
  let expandedCount = 0;
  for (const { state } of states) {
    // Test the limit only between states, so that every state is either fully expanded or not at all.
    if (states.size > statesMax) break;
    expandedCount++;
    const parts = memoized.partsOf(state);
    const isInside = stepper.isInside(parts);
    const successors = isInside ? memoized.expand(state) : [];
    const taken = successors.map((one): [number, number] => [
      labels.idOf(observer.step(parts, one)),
      enter(one.numbers),
    ]);
    const end = isInside ? endIn(stepper, parts, state, successors) : "bound";
    const label = end === null ? HIDDEN : labels.idOf(observer.end(end));
    addState(label === HIDDEN ? taken : [...taken, [label, ENDED]]);
  }
  for (let at = expandedCount; at < states.size; at++) addState([]);
  return {
    stateCount: FIRST + states.size,
    expandedCount: FIRST + expandedCount,
    firstStep: Int32Array.from(steps.firstStep),
    label: Int32Array.from(steps.label),
    target: Int32Array.from(steps.target),
    choice: Int32Array.from(steps.choice),
    labels: labels.texts,
  };
}

/** Says how a behaviour ends in a state; null if the protocol continues. */
function endIn(
  stepper: Stepper,
  parts: Parts,
  numbers: Numbers,
  successors: readonly NumberedSuccessor[],
): TerminalKind | null {
  // This test spares most states the rule, which calls the spec without memoization.
  const isProgress = (one: NumberedSuccessor): boolean =>
    one.fault === null && one.numbers.some((number, slot) => number !== numbers[slot]);
  if (successors.some(isProgress)) return null;
  // A state in which an action throws has no standstill, but the behaviour ends there too.
  return stepper.deadlocks.standstillIn(parts) ?? (successors.length === 0 ? "deadlock" : null);
}

/** Replays step indexes from the root state. Returns the initial state and each successor. Omits a step to ENDED. */
export function replay(
  stepper: Stepper,
  system: TransitionSystem,
  path: readonly number[],
): { readonly initial: Parts; readonly successors: readonly Successor[] } {
  const [first, ...rest] = path;
  const initial = stepper.initialStates()[system.choice[first]];
  const successors: Successor[] = [];
  let parts = initial;
  for (const step of rest) {
    if (system.target[step] === ENDED) break;
    const successor = stepper.expand(parts).successors[system.choice[step]];
    successors.push(successor);
    parts = successor.parts;
  }
  return { initial, successors };
}

/** Renumbers the labels of two systems so that equal texts have equal numbers. */
export function withCommonLabels(
  a: TransitionSystem,
  b: TransitionSystem,
): readonly [TransitionSystem, TransitionSystem] {
  const common = new Labels();
  const renumbered = (system: TransitionSystem): Int32Array => {
    const numbers = system.labels.map((text) => common.idOf(text));
    return system.label.map((label) => numbers[label]);
  };
  const [ofA, ofB] = [renumbered(a), renumbered(b)];
  return [
    { ...a, label: ofA, labels: common.texts },
    { ...b, label: ofB, labels: common.texts },
  ];
}

class Labels {
  readonly texts: string[] = [""];
  readonly #ids = new Map<string, number>([["", HIDDEN]]);

  idOf(text: string): number {
    return this.#ids.getOrInsertComputed(text, () => this.texts.push(text) - 1);
  }
}
