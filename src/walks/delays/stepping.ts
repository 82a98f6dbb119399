/** Takes and checks the real steps that lead from one stored state to the next. It reuses its states, one for each depth. */
import { type DecodedEvaluation, isBudgeted, type OutcomeEffect } from "../evaluations.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { ActionInstance, Checked } from "../system.ts";
import { PassedStates } from "./passed-states.ts";

/** Handlers with several outcomes multiply the macrosteps. The expansion of one state ends after this many steps. */
const STEPS_MAX = 20_000;

/** A step, before it is looked up among the steps of the system. */
export interface UnresolvedStep {
  readonly instance: ActionInstance;
  readonly message: number;
  /** Null if the action has thrown. */
  readonly to: Ids | null;
}

/** Ends an expansion at a step that fails. */
export class StepFailed {
  readonly failure: string;
  readonly steps: readonly UnresolvedStep[];

  constructor(failure: string, steps: readonly UnresolvedStep[]) {
    this.failure = failure;
    this.steps = steps;
  }
}

export class Stepping {
  /** See `DelayRules`. */
  readonly isExact: boolean;
  /** The number of steps that were taken. It measures work in a way that is the same in every run. */
  stepCount = 0;
  /** Whether a step was left out, for example because its run was too long, or its expansion or state too large. */
  isTruncated = false;
  /** The ordinals of the networks that an action has read, or a check of an initial state. */
  readonly networksRead: Set<number>;
  /** By the ordinal of an action: the number of its steps. */
  readonly takenCounts: Float64Array;
  readonly #system: ModelSystem;
  readonly #unspentSlots: readonly number[];
  /** Null in an exact search, because the cache has fingerprints. */
  readonly #passed: PassedStates | null;
  /** By depth: the state after so many steps, and the step that leads from it. */
  readonly #states: Ids[] = [];
  readonly #instances: ActionInstance[] = [];
  readonly #messages: number[] = [];
  readonly #areEvents: boolean[] = [];
  #depthMax = 0;
  #stepsEnd = 0;

  /** No step spends one of the budgets `unspent`. */
  constructor(system: ModelSystem, isExact: boolean, unspent: readonly string[] = []) {
    const budgets = system.engine.model.variables.filter(({ name }) => unspent.includes(name));
    this.#unspentSlots = budgets.flatMap(({ slots }) => slots);
    this.isExact = isExact;
    this.#system = system;
    this.networksRead = new Set(system.networksReadAtStart);
    this.#passed = isExact ? null : new PassedStates(system.engine);
    this.takenCounts = new Float64Array(system.engine.model.actions.length);
  }

  /** Begins the expansion of the state at depth 0. */
  begin(depthMax: number): void {
    this.#depthMax = depthMax;
    this.#stepsEnd = this.stepCount + STEPS_MAX;
  }

  stateAt(depth: number): Ids {
    while (depth >= this.#states.length)
      this.#states.push(new Int32Array(this.#system.engine.model.slotCount));
    return this.#states[depth];
  }

  /** Returns whether the state at `depth` may have a further step. */
  allowsStep(depth: number): boolean {
    const isAllowed = depth < this.#depthMax && this.stepCount < this.#stepsEnd;
    this.isTruncated ||= !isAllowed;
    return isAllowed;
  }

  /** Evaluates an action instance in the state at `depth`. Throws StepFailed if the action throws. */
  evaluate(depth: number, instance: ActionInstance, message: number): DecodedEvaluation {
    const from = this.#states[depth];
    const evaluation = this.#system.evaluations.of(from, instance, message);
    for (const network of evaluation.networksRead) this.networksRead.add(network);
    if (!evaluation.threw) return evaluation;
    const checked = this.#system.checkStep(from, from, instance.kind, true);
    if (typeof checked === "string") return evaluation;
    throw new StepFailed(checked.failure, [...this.stepsTo(depth), { instance, message, to: null }]);
  }

  /** Makes the state at `depth + 1`. Returns false if the outcome is not possible. */
  apply(depth: number, effect: OutcomeEffect): boolean {
    if (effect.spendsBudget)
      for (const slot of this.#unspentSlots) if (effect.variables.includes(slot)) return false;
    this.#areEvents[depth] = isBudgeted(effect);
    return this.#system.apply(this.#states[depth], effect, this.stateAt(depth + 1));
  }

  /** Checks the step that `apply` has made. Returns false if a constraint excludes it. Throws StepFailed. */
  check(depth: number, instance: ActionInstance, message: number): boolean {
    this.#instances[depth] = instance;
    this.#messages[depth] = message;
    this.stepCount++;
    this.takenCounts[instance.kind]++;
    const checked = this.#checked(this.#states[depth], this.#states[depth + 1], instance.kind);
    if (typeof checked === "string") return checked === "inside";
    throw new StepFailed(checked.failure, this.stepsTo(depth + 1));
  }

  #checked(from: Ids, to: Ids, action: number): Checked {
    const system = this.#system;
    if (system.checksAffected(from, to) === 0 || this.#passed?.has(to))
      return system.checkStepProperties(from, to, action);
    const checked = system.checkStep(from, to, action, false);
    if (checked === "inside") this.#passed?.addLast();
    return checked;
  }

  /** Returns the ordinal of the action if the step from `depth` is an event; else -1. */
  eventAt(depth: number): number {
    return this.#areEvents[depth] ? this.#instances[depth].kind : -1;
  }

  stepsTo(depth: number): UnresolvedStep[] {
    return this.#instances
      .slice(0, depth)
      .map((instance, at) => ({ instance, message: this.#messages[at], to: this.#states[at + 1].slice() }));
  }
}
