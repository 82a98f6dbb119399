/**
 * The behaviours of a model as an explicit labelled transition system. States are numbers, and the label of a step is
 * the text that an observer gives it. There is no reduction and no symmetry; all steps come from the spec's own
 * functions (stepper.ts). It is made to compare two versions of a spec (inclusion.ts), and for small models only.
 *
 * State 0 is before the beginning: its steps lead to the initial states, so that what is observed of these is part of
 * the behaviour. State 1 is after an end. The others are numbered in the order in which a breadth-first search meets
 * them, and are expanded in that order. At a limit the states below `expandedCount` have all their steps, the others
 * have none. A state outside the constraint is kept, because a step into it can be taken. It is not expanded, as in a
 * search.
 */

import type { Parts, Stepper, Successor } from "../walk/stepper.ts";
import { MemoizedSteps, type Numbers } from "./memoized-steps.ts";

export const BEFORE = 0;
export const ENDED = 1;
const FIRST = 2;

/** The label of a step of which nothing is observed. */
export const HIDDEN = 0;

/**
 * Why a state has no successor: it is declared final; no action is enabled; or a bound, budget or constraint prevents
 * all steps.
 */
export type End = "final" | "deadlock" | "bound";

/** Returns what is observed of a behaviour. Equal texts are not told apart. An empty text hides the step. */
export interface Observer {
  readonly initial: (parts: Parts) => string;
  readonly step: (before: Parts, successor: Successor) => string;
  readonly end: (how: End) => string;
}

export interface TransitionSystem {
  /** The number of all states, with 0 and 1. */
  readonly stateCount: number;
  /** States below this number have all their steps. Equal to `stateCount` unless a limit was reached. */
  readonly expandedCount: number;
  /** The steps of state s are those from `firstStep[s]` up to `firstStep[s + 1]`. */
  readonly firstStep: Int32Array;
  /** By step: its label, the state that it leads to, and its position among all successors (or initial states). */
  readonly label: Int32Array;
  readonly target: Int32Array;
  readonly choice: Int32Array;
  /** Texts of labels. The first is empty, and is that of hidden steps. */
  readonly labels: readonly string[];
}

export function isComplete({ expandedCount, stateCount }: TransitionSystem): boolean {
  return expandedCount === stateCount;
}

export function sizeOf(system: TransitionSystem): { states: number; steps: number; isComplete: boolean } {
  // Without the states 0 and 1, and without the steps to the initial states.
  const steps = system.label.length - system.firstStep[1];
  return { states: system.stateCount - FIRST, steps, isComplete: isComplete(system) };
}

/** Explores at most `statesMax` states. Throws a RuleError if the spec breaks a rule. */
export function behavioursOf(stepper: Stepper, observer: Observer, statesMax: number): TransitionSystem {
  const labels = new Labels();
  const steps = new StepList();
  const memoized = new MemoizedSteps(stepper);
  const idOf = new Map<string, number>();
  // States that are not expanded yet, by id minus FIRST; null once they are.
  const waiting: (Numbers | null)[] = [];
  const enter = (state: Numbers): number => {
    const key = state.join();
    let id = idOf.get(key);
    if (id === undefined) {
      id = FIRST + idOf.size;
      idOf.set(key, id);
      waiting.push(state);
    }
    return id;
  };
  stepper.initialStates().forEach((parts, choice) => {
    steps.add(labels.idOf(observer.initial(parts)), enter(memoized.numbersOf(parts)), choice);
  });
  steps.endState();
  steps.endState();
  let next = 0;
  // A state whose successors could pass the limit is not expanded: it would have only some of its steps.
  for (; next < waiting.length && waiting.length <= statesMax; next++) {
    const state = waiting[next]!;
    waiting[next] = null;
    const parts = memoized.partsOf(state);
    const isInside = stepper.isInside(parts);
    const { successors, cut } = isInside ? memoized.expand(state) : { successors: [], cut: true };
    successors.forEach((successor, choice) => {
      steps.add(labels.idOf(observer.step(parts, successor)), enter(successor.numbers), choice);
    });
    if (successors.length === 0) {
      const label = labels.idOf(observer.end(cut ? "bound" : stepper.isFinal(parts) ? "final" : "deadlock"));
      if (label !== HIDDEN) steps.add(label, ENDED, 0);
    }
    steps.endState();
  }
  for (let at = next; at < waiting.length; at++) steps.endState();
  return {
    stateCount: FIRST + waiting.length,
    expandedCount: FIRST + next,
    ...steps.arrays(),
    labels: labels.texts,
  };
}

/** Follows steps from the beginning. Returns the initial state, and the successor for each step except an end. */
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

/** Gives two systems one numbering of labels: the same text has the same number in both. */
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
    let id = this.#ids.get(text);
    if (id === undefined) {
      id = this.texts.length;
      this.#ids.set(text, id);
      this.texts.push(text);
    }
    return id;
  }
}

/**
 * Steps in the order of their states. Of several steps with the same label to the same state only the first is kept.
 */
class StepList {
  readonly #firstStep: number[] = [0];
  readonly #label: number[] = [];
  readonly #target: number[] = [];
  readonly #choice: number[] = [];
  readonly #here = new Set<number>();

  add(label: number, target: number, choice: number): void {
    const key = label * 2 ** 26 + target;
    if (this.#here.has(key)) return;
    this.#here.add(key);
    this.#label.push(label);
    this.#target.push(target);
    this.#choice.push(choice);
  }

  endState(): void {
    this.#here.clear();
    this.#firstStep.push(this.#label.length);
  }

  arrays(): Pick<TransitionSystem, "firstStep" | "label" | "target" | "choice"> {
    return {
      firstStep: Int32Array.from(this.#firstStep),
      label: Int32Array.from(this.#label),
      target: Int32Array.from(this.#target),
      choice: Int32Array.from(this.#choice),
    };
  }
}
