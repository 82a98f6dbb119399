/**
 * The definition of a deadlock. Searches, walks, replays and the cross-check all use it, each on its own form of states.
 *
 * A state is *stuck* if no step of the protocol changes it. A fault need not happen, so it is no step of the protocol,
 * unless it is a *recovery*, which ends an outage. A stuck state is a deadlock unless it is final, or a limit *excuses*
 * it. A limit does so if it blocks a step of the protocol that could matter:
 *
 * - a step that would change more than budgets;
 * - a step that a higher bound would enable, or that reads the budget that it lacks;
 * - a tick of the clock, if an action of the protocol reads the time in this state.
 *
 * A guard that is false because of `left` blocks no step. The budget may then be a rule of the protocol, such as three tries.
 *
 * These rules see one state. After a complete search, stuck/stuck-rule.ts also follows the paths from each state.
 * A spec with a front end keeps the rule of TLC: every step is progress, even one that changes nothing.
 */

import { type FaultKind, isRestart, kindOf } from "../../spec/faults/kinds.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { CRASH_OUTCOME, hasWord } from "../../spec/source-facts.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Instance } from "./instances.ts";

/** What a stuck state is. "bound" means that a limit excuses it. */
export type Standstill = "final" | "bound" | "deadlock";

/** An outcome that is possible, or that only budgets block. */
export interface AttemptedOutcome {
  readonly fault: FaultKind | null;
  /** The budgets that have too little left. */
  readonly lacks: readonly StateVariable[];
  readonly writes: readonly StateVariable[];
  /**
   * The variables that it changes, or would change. A message counts even if `m.ignore` would drop it. A blocked step
   * counts as changing each history that it records to, because `append` must not get an event that never happens.
   */
  readonly changes: readonly StateVariable[];
}

/** One evaluation of an action instance in a state. */
export interface EnablednessEvaluation {
  readonly threw: boolean;
  /** Whether `within` has returned false. */
  readonly isBounded: boolean;
  readonly reads: readonly StateVariable[];
  readonly outcomes: readonly AttemptedOutcome[];
}

export interface Attempts<State> {
  readonly instances: readonly Instance[];
  /** Returns one attempt for each message that the instance can receive, or just one if it receives none. */
  attemptsOf(instance: Instance, state: State): readonly EnablednessEvaluation[];
  /** See raised.ts. */
  wantsHigherBound(instance: Instance, state: State): boolean;
  amountLeft(budget: StateVariable, state: State): number;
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

const LEFT_IS_NO_LIMIT = "a used-up budget with left(), but only spend() makes a budget excuse a state";

export class DeadlockRule<State> {
  readonly #model: Model;
  readonly #attempts: Attempts<State>;
  /** The instances of each action with which the spec models crashes itself. */
  readonly #ownCrashes: readonly (readonly Instance[])[];
  /** Whether the spec marks single outcomes as crashes. */
  readonly #marksCrashes = hasWord(CRASH_OUTCOME);
  readonly #movers: Candidates;
  readonly #recoveries: Candidates;
  readonly #blocked: Candidates;

  constructor(model: Model, attempts: Attempts<State>) {
    this.#model = model;
    this.#attempts = attempts;
    const { instances } = attempts;
    this.#ownCrashes = model.actions
      .filter((action) => isOwnCrash(action))
      .map(({ name }) => instances.filter(({ action }) => action.name === name));
    this.#movers = new Candidates(instances);
    this.#recoveries = new Candidates(instances.filter(({ action }) => this.#mayRecover(action)));
    this.#blocked = new Candidates(instances);
  }

  /** Returns null if the state is not stuck, or if an action throws in it. */
  standstillIn(state: State): Standstill | null {
    return this.#standstill(state, this.#movers);
  }

  /** Like `standstillIn`, if no action throws, all steps are faults or change nothing, and `asFault` marks no recovery. */
  standstillWithoutProgress(state: State): Standstill | null {
    return this.#standstill(state, this.#model.frontEnd === null ? this.#recoveries : this.#movers);
  }

  /** Says why the steps that a deadlock still has, or that a limit blocks there, do not count. Empty if it has none. */
  whyStuck(state: State): string {
    const [faults, idle, blocked] = [new Set<string>(), new Set<string>(), new Set<string>()];
    const testing = new Set<string>();
    const isUsedUp = (one: StateVariable): boolean =>
      one.role === "budget" && !one.fault && this.#attempts.amountLeft(one, state) === 0;
    for (const instance of this.#attempts.instances)
      for (const { outcomes, isBounded, reads } of this.#attempts.attemptsOf(instance, state)) {
        const { name, fault } = instance.action;
        if (isBounded && fault === null) blocked.add(name);
        if (outcomes.length === 0 && fault === null && reads.some(isUsedUp)) testing.add(name);
        for (const outcome of outcomes)
          if (outcome.lacks.length === 0) (outcome.fault === null ? idle : faults).add(name);
          else if (outcome.fault === null) blocked.add(name);
      }
    const said = (names: ReadonlySet<string>, one: string, several: string): string[] =>
      names.size === 0 ? [] : [`${[...names].join(", ")} ${names.size === 1 ? one : several}`];
    return [
      ...said(idle, "changes nothing", "change nothing"),
      ...said(faults, "is a fault, which need not happen", "are faults, which need not happen"),
      ...said(blocked, "is at its limit, but would not help", "are at their limits, but would not help"),
      ...said(testing, `tests ${LEFT_IS_NO_LIMIT}`, `test ${LEFT_IS_NO_LIMIT}`),
    ].join("; ");
  }

  #standstill(state: State, movers: Candidates): Standstill | null {
    if (this.#some(movers, state, ({ action }, attempt) => this.#moves(action, attempt, state))) return null;
    if (this.#attempts.isFinal(state)) return "final";
    const isExcused = this.#some(this.#blocked, state, (instance, one) =>
      this.#excuses(instance, one, state),
    );
    return isExcused ? "bound" : "deadlock";
  }

  #some(
    among: Candidates,
    state: State,
    test: (instance: Instance, one: EnablednessEvaluation) => boolean,
  ): boolean {
    return among.some((instance) =>
      this.#attempts.attemptsOf(instance, state).some((attempt) => test(instance, attempt)),
    );
  }

  #moves(action: ActionDefinition, { threw, outcomes }: EnablednessEvaluation, state: State): boolean {
    const isProgress = (outcome: AttemptedOutcome): boolean =>
      this.#model.frontEnd !== null ||
      (outcome.changes.length > 0 && (outcome.fault === null || this.#isRecovery(action, outcome, state)));
    return threw || outcomes.some((outcome) => outcome.lacks.length === 0 && isProgress(outcome));
  }

  #excuses(instance: Instance, { isBounded, reads, outcomes }: EnablednessEvaluation, state: State): boolean {
    const { action } = instance;
    if (isBounded && action.name === this.#model.building.clocks?.tick) return this.#isTimeRead(state);
    if (isBounded && this.#mayBeOfProtocol(action) && this.#attempts.wantsHigherBound(instance, state))
      return true;
    return outcomes.some((outcome) => {
      const { lacks, changes } = outcome;
      if (lacks.length === 0) return false;
      // A fault with the budget 0 is off.
      if (lacks.some(({ fault, limit }) => fault && limit === 0)) return false;
      if (outcome.fault !== null && !this.#isRecovery(action, outcome, state)) return false;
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
    const mayBeDown = this.#ownCrashes.length > 0 || this.#marksCrashes || this.#down !== undefined;
    return action.fault === "heal" || (mayBeDown && isRestart(kindOf(action)));
  }

  /** Whether a fault is a recovery. A restart of a running node may end a deadlock, but a protocol cannot rely on it. */
  endsOutage(
    action: ActionDefinition,
    { fault, changes }: Pick<AttemptedOutcome, "fault" | "changes">,
  ): boolean | "if a node is down" {
    const kind = kindOfOutcome(action, fault);
    if (!isRestart(kind)) return kind === "heal";
    if (changes.some((variable) => wholeOf(variable).name === this.#down)) return true;
    const mayBeDown = this.#marksCrashes || this.#ownCrashes.length > 0;
    return action.isStandardFault !== true && mayBeDown && "if a node is down";
  }

  #isRecovery(action: ActionDefinition, outcome: AttemptedOutcome, state: State): boolean {
    const ends = this.endsOutage(action, outcome);
    if (typeof ends === "boolean") return ends;
    if (this.#marksCrashes && this.#mayHaveHadFault(state)) return true;
    return this.#ownCrashes.some((crash) => this.#mayUndo(outcome, crash, state));
  }

  /**
   * Whether a restart may end an outage that one of the spec's own actions has begun. Only the spec knows which nodes are
   * down. But the crash has not happened if its budget is full, and a restart must change a variable that the crash writes.
   */
  #mayUndo(restart: AttemptedOutcome, crash: readonly Instance[], state: State): boolean {
    const isData = ({ role }: StateVariable): boolean => role !== "budget" && role !== "history";
    const crashes = crash
      .flatMap((instance) => this.#attempts.attemptsOf(instance, state))
      .flatMap(({ outcomes }) => outcomes)
      .filter(({ changes }) => changes.some(isData));
    if (crashes.length === 0) return true;
    const isUnspent = (one: StateVariable): boolean => one.role === "budget" && this.#isFull(one, state);
    if (crashes.every(({ writes }) => writes.some(isUnspent))) return false;
    const written = crashes.flatMap(({ writes }) => writes.filter(isData).map(wholeOf));
    return restart.changes.some((variable) => written.includes(wholeOf(variable)));
  }

  #mayHaveHadFault(state: State): boolean {
    const budgets = this.#model.variables.filter(({ role, fault }) => role === "budget" && fault);
    return budgets.length === 0 || budgets.some((budget) => !this.#isFull(budget, state));
  }

  #isFull(budget: StateVariable, state: State): boolean {
    return this.#attempts.amountLeft(budget, state) === budget.limit;
  }

  /** The name of the variable that holds the crashed nodes, if a built-in fault can stop a node. */
  get #down(): string | undefined {
    return this.#model.building.faults?.environment.down?.kind.name;
  }
}

function wholeOf(variable: StateVariable): StateVariable {
  return variable.partOf ?? variable;
}

export function kindOfOutcome(action: ActionDefinition, fault: FaultKind | null): FaultKind | null {
  return fault === action.fault ? kindOf(action) : fault;
}

/** Whether an action, or its outcome with the kind `fault`, is a crash that the spec models itself. */
export function isOwnCrash(action: ActionDefinition, fault = action.fault): boolean {
  const isCrash = fault === "crash" || (fault === "other" && action.name === "Crash");
  return isCrash && action.isStandardFault !== true;
}

export function hasOwnCrashes({ actions }: Model): boolean {
  return hasWord(CRASH_OUTCOME) || actions.some((action) => isOwnCrash(action));
}
