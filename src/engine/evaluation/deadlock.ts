/**
 * The definition of a deadlock. Searches, walks, replays and the cross-check all use it, each on its own form of states.
 *
 * A state is *stuck* if no step of the protocol changes it. A fault need not happen, so it is no step of the protocol,
 * unless it is a *recovery*, which ends an outage. A stuck state is a deadlock unless it is final, or a limit *excuses*
 * it. A limit does so if it blocks a step of the protocol that could matter:
 *
 * - a step that would change more than budgets;
 * - a step whose changes are unknown, because the action tests the limit itself, with `within` or `left`;
 * - a tick of the clock, if an action of the protocol reads the time in this state.
 *
 * So no blocked step would end a deadlock. An excused state may be a deadlock too, and reports count these.
 * A spec with a front end keeps the rule of TLC: every step is progress, even one that changes nothing.
 */

import { isRestart, kindOf } from "../../spec/faults/kinds.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Instance } from "./instances.ts";

/** What a stuck state is. "bound" means that a limit excuses it. */
export type Standstill = "final" | "bound" | "deadlock";

/** An outcome that is possible, or that only budgets block. */
export interface AttemptedOutcome {
  readonly isFault: boolean;
  /** The budgets that have too little left. */
  readonly lacks: readonly StateVariable[];
  /**
   * The variables that it changes, or would change. A message counts even if `m.ignore` would drop it. A blocked step
   * counts as changing each history that it records to, because `append` must not get an event that never happens.
   */
  readonly changes: readonly StateVariable[];
}

/** One evaluation of an action instance in a state. */
export interface Attempt {
  readonly threw: boolean;
  /** Whether `within` has returned false. */
  readonly isBounded: boolean;
  readonly reads: readonly StateVariable[];
  readonly outcomes: readonly AttemptedOutcome[];
}

export interface Attempts<State> {
  readonly instances: readonly Instance[];
  /** Returns one attempt for each message that the instance can receive, or just one if it receives none. */
  attemptsOf(instance: Instance, state: State): readonly Attempt[];
  isFinal(state: State): boolean;
}

/** Tests action instances in turn. A match moves to the front, because it often matches in the next state too. */
class Candidates {
  readonly #instances: Instance[];

  constructor(instances: readonly Instance[]) {
    this.#instances = [...instances];
  }

  some(test: (instance: Instance) => boolean): boolean {
    const instances = this.#instances;
    const at = instances.findIndex(test);
    for (let n = at; n > 0; n--) [instances[n - 1], instances[n]] = [instances[n], instances[n - 1]];
    return at >= 0;
  }
}

export class DeadlockRule<State> {
  readonly #model: Model;
  readonly #attempts: Attempts<State>;
  /** Whether the spec models crashes itself, so that only the spec knows which nodes are down. */
  readonly #hasOwnCrash: boolean;
  readonly #movers: Candidates;
  readonly #recoveries: Candidates;
  readonly #blocked: Candidates;

  constructor(model: Model, attempts: Attempts<State>) {
    this.#model = model;
    this.#attempts = attempts;
    this.#hasOwnCrash = model.actions.some(isOwnCrash);
    const { instances } = attempts;
    this.#movers = new Candidates(instances);
    this.#recoveries = new Candidates(instances.filter(({ action }) => this.#mayRecover(action)));
    this.#blocked = new Candidates(instances);
  }

  /** Returns null if the state is not stuck, or if an action throws in it. */
  standstillIn(state: State): Standstill | null {
    return this.#standstill(state, this.#movers);
  }

  /** Like `standstillIn`, for a state in which no action throws, and all steps are faults or change nothing. */
  standstillWithoutProgress(state: State): Standstill | null {
    return this.#standstill(state, this.#model.frontEnd === null ? this.#recoveries : this.#movers);
  }

  /** Says why the steps that a deadlock still has, or that a limit blocks there, do not count. Empty if it has none. */
  whyStuck(state: State): string {
    const [faults, idle, blocked] = [new Set<string>(), new Set<string>(), new Set<string>()];
    for (const instance of this.#attempts.instances)
      for (const { outcomes, isBounded } of this.#attempts.attemptsOf(instance, state)) {
        const { name, fault } = instance.action;
        if (isBounded && fault === null) blocked.add(name);
        for (const outcome of outcomes)
          if (outcome.lacks.length === 0) (outcome.isFault ? faults : idle).add(name);
          else if (!outcome.isFault && !outcome.lacks.some((budget) => budget.fault)) blocked.add(name);
      }
    const said = (names: ReadonlySet<string>, one: string, several: string): string[] =>
      names.size === 0 ? [] : [`${[...names].join(", ")} ${names.size === 1 ? one : several}`];
    return [
      ...said(idle, "changes nothing", "change nothing"),
      ...said(faults, "is a fault, which need not happen", "are faults, which need not happen"),
      ...said(blocked, "is at its limit, but would not help", "are at their limits, but would not help"),
    ].join("; ");
  }

  #standstill(state: State, movers: Candidates): Standstill | null {
    if (this.#some(movers, state, (action, attempt) => this.#moves(action, attempt))) return null;
    if (this.#attempts.isFinal(state)) return "final";
    const isExcused = this.#some(this.#blocked, state, (action, one) => this.#excuses(action, one, state));
    return isExcused ? "bound" : "deadlock";
  }

  #some(among: Candidates, state: State, test: (action: ActionDefinition, one: Attempt) => boolean): boolean {
    return among.some((instance) =>
      this.#attempts.attemptsOf(instance, state).some((attempt) => test(instance.action, attempt)),
    );
  }

  #moves(action: ActionDefinition, { threw, outcomes }: Attempt): boolean {
    const isProgress = (outcome: AttemptedOutcome): boolean =>
      this.#model.frontEnd !== null ||
      (outcome.changes.length > 0 && (!outcome.isFault || this.#isRecovery(action, outcome)));
    return threw || outcomes.some((outcome) => outcome.lacks.length === 0 && isProgress(outcome));
  }

  #excuses(action: ActionDefinition, { isBounded, reads, outcomes }: Attempt, state: State): boolean {
    if (isBounded && action.name === this.#model.building.clocks?.tick) return this.#isTimeRead(state);
    if (isBounded && this.#mayBeOfProtocol(action)) return true;
    return outcomes.some((outcome) => {
      const { lacks, changes, isFault } = outcome;
      if (lacks.length === 0) return false;
      // A fault with the budget 0 is off.
      if (lacks.some(({ fault, limit }) => fault && limit === 0)) return false;
      // A step that spends a fault's budget is a fault, even if it is not declared as one.
      if ((isFault || lacks.some(({ fault }) => fault)) && !this.#isRecovery(action, outcome)) return false;
      return changes.some(({ role }) => role !== "budget") || lacks.some((budget) => reads.includes(budget));
    });
  }

  /** If no action reads the time, then no later time changes what the actions do. */
  #isTimeRead(state: State): boolean {
    const { tick, readings } = this.#model.building.clocks!;
    return this.#attempts.instances.some(
      (instance) =>
        instance.action.name !== tick &&
        this.#mayBeOfProtocol(instance.action) &&
        this.#attempts
          .attemptsOf(instance, state)
          .some(({ reads }) => reads.some(({ name }) => readings.includes(name))),
    );
  }

  #mayBeOfProtocol(action: ActionDefinition): boolean {
    return action.fault === null || this.#mayRecover(action);
  }

  #mayRecover(action: ActionDefinition): boolean {
    const mayBeDown = this.#hasOwnCrash || this.#down !== undefined;
    return action.fault === "heal" || (mayBeDown && isRestart(kindOf(action)));
  }

  /** A restart of a running node is no recovery. It may end a deadlock, but a protocol cannot rely on it. */
  #isRecovery(action: ActionDefinition, { changes }: AttemptedOutcome): boolean {
    if (!this.#mayRecover(action)) return false;
    if (action.fault === "heal" || (this.#hasOwnCrash && action.isStandardFault !== true)) return true;
    return changes.some((variable) => (variable.partOf ?? variable).name === this.#down);
  }

  /** The name of the variable that holds the crashed nodes, if a built-in fault can stop a node. */
  get #down(): string | undefined {
    return this.#model.building.faults?.environment.down?.kind.name;
  }
}

function isOwnCrash({ name, fault, isStandardFault }: ActionDefinition): boolean {
  return isStandardFault !== true && (fault === "crash" || (fault === "other" && name === "Crash"));
}
