/**
 * Wraps a model for one walk, and delays or skips the steps that would fill the walk without progress.
 *
 * The schedules expect a system that comes to rest unless a step spends a budget. A spec that follows a paper does not: its
 * leader can send a heartbeat at any time, and `m.bound` limits its timeouts instead of a budget. These rules make it rest:
 *
 * 1. A timeout that passes a bound counts as spending a budget, so the schedules take it less often.
 * 2. A heartbeat, which is a step that only sends, is delayed until its sender changes or a budgeted step happens.
 * 3. A no-op delivery, which only removes its message, is delayed. The message may have an effect after its receiver changes.
 * 4. A step whose messages would all be no-ops is skipped, and an action that undoes earlier steps counts as spending a budget.
 *
 * A step is *budgeted* if it spends a budget, passes a bound or is a fault. `Pacing` varies rules 2 to 4 between walks.
 * The wrapper adds no step, so each of its traces is a trace of the model.
 */
import { changesVariable, isBudgeted } from "../evaluations.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import {
  type ActionInstance,
  type Checked,
  type Choice,
  NO_NODE,
  type System,
  type WalkStep,
} from "../system.ts";

export interface Pacing {
  /** Rule 2: how often one heartbeat may be sent between two budgeted steps. Its sender must change each time. */
  readonly heartbeatsMax: number;
  /** Rule 3: what the receiver must do before a no-op delivery is tried again. With "nothing", it is not delayed. */
  readonly noOpWaitsFor: "nothing" | "change" | "budgeted-step";
  /** Whether rule 4 applies. */
  readonly avoidsWastedSteps: boolean;
}

/** By the key of a delayed choice: the node that it waits for, or NO_NODE if it waits for a budgeted step of any node. */
type Delays = Map<number, number>;

export class PacedSystem implements System<Ids> {
  readonly nodes: readonly string[];
  readonly instances: readonly ActionInstance[];
  readonly starts: readonly Ids[];
  readonly #unpaced: ModelSystem;
  readonly #pacing: Pacing;
  readonly #delayedUntilChange: Delays = new Map();
  readonly #delayedUntilBudgetedStep: Delays = new Map();
  /** By the ordinal of an action instance: its heartbeats since the last budgeted step. */
  readonly #heartbeatCounts = new Map<number, number>();
  /** The hashes of the values that the steps of this walk have written. */
  readonly #writtenValues = new Set<number>();
  /** The kinds of the local actions that have once written only such values, and so have undone an earlier step. */
  readonly #undoingKinds = new Set<number>();

  constructor(unpaced: ModelSystem, pacing: Pacing) {
    this.nodes = unpaced.nodes;
    this.instances = unpaced.instances;
    this.starts = unpaced.starts;
    this.#unpaced = unpaced;
    this.#pacing = pacing;
  }

  choicesOf(state: Ids, instance: ActionInstance): readonly Choice[] {
    return this.#unpaced.choicesOf(state, instance).filter((choice) => !this.#isDelayed(choice));
  }

  choices(state: Ids): Choice[] {
    return this.#unpaced.choices(state).filter((choice) => !this.#isDelayed(choice));
  }

  steps(state: Ids, choice: Choice): readonly WalkStep<Ids>[] {
    const steps = this.#unpaced.steps(state, choice);
    if (choice.instance.role === "delivery") return this.#delayNoOps(state, choice, steps);
    if (choice.instance.role === "fault" || steps.length === 0) return steps;
    const isUndoing = this.#undoingKinds.has(choice.instance.kind);
    return steps
      .filter((step) => !this.#pacing.avoidsWastedSteps || !this.#sendsOnlyNoOps(state, step))
      .map((step) => (isUndoing || step.effect?.passesBound ? { ...step, spendsBudget: true } : step));
  }

  /** A walk checks each step that it takes, so this also updates the delays. */
  check(from: Ids, step: WalkStep<Ids>): Checked {
    this.#recordStep(from, step);
    return this.#unpaced.check(from, step);
  }

  checkEnd(state: Ids): string | null {
    return this.#unpaced.checkEnd(state);
  }

  #recordStep(from: Ids, step: WalkStep<Ids>): void {
    const { choice, effect, node, to } = step;
    if (effect === undefined) return;
    if (step.spendsBudget || isBudgeted(effect)) this.#recordBudgetedStep(node);
    if (changesVariable(effect, from, to)) endDelays(this.#delayedUntilChange, node);
    else this.#delayRepetition(choice, node);
    if (this.#pacing.avoidsWastedSteps)
      this.#recordWrites(choice.instance, this.#unpaced.changedValues(from, to));
  }

  #isDelayed(choice: Choice): boolean {
    const key = keyOf(choice);
    return this.#delayedUntilChange.has(key) || this.#delayedUntilBudgetedStep.has(key);
  }

  /** Returns the steps of a delivery that are not no-ops. If there are none, it delays the delivery. */
  #delayNoOps(state: Ids, choice: Choice, steps: readonly WalkStep<Ids>[]): readonly WalkStep<Ids>[] {
    const { noOpWaitsFor } = this.#pacing;
    // On a FIFO link, a delayed message would block all later ones.
    if (noOpWaitsFor === "nothing" || this.#unpaced.isFifo(choice.instance)) return steps;
    const useful = steps.filter((step) => !isNoOp(state, step));
    if (useful.length > 0) return useful;
    const delays =
      noOpWaitsFor === "budgeted-step" && steps.length > 0
        ? this.#delayedUntilBudgetedStep
        : this.#delayedUntilChange;
    delays.set(keyOf(choice), choice.instance.to);
    return useful;
  }

  /** Ends the delays of the messages that wait for this node, and of all heartbeats. */
  #recordBudgetedStep(node: number): void {
    endDelays(this.#delayedUntilBudgetedStep, node);
    for (const ordinal of this.#heartbeatCounts.keys()) this.#delayedUntilChange.delete(ordinal);
    this.#heartbeatCounts.clear();
  }

  /** Delays a choice whose step has changed no variable. A FIFO link is exempt, because it may hold a message twice. */
  #delayRepetition(choice: Choice, node: number): void {
    const { ordinal, role } = choice.instance;
    if (role !== "local") {
      if (!this.#unpaced.isFifo(choice.instance)) this.#delayedUntilChange.set(keyOf(choice), node);
      return;
    }
    const count = (this.#heartbeatCounts.get(ordinal) ?? 0) + 1;
    this.#heartbeatCounts.set(ordinal, count);
    this.#delayedUntilChange.set(ordinal, count < this.#pacing.heartbeatsMax ? node : NO_NODE);
  }

  #recordWrites({ role, kind }: ActionInstance, values: readonly number[]): void {
    if (role === "local" && values.length > 0 && values.every((value) => this.#writtenValues.has(value)))
      this.#undoingKinds.add(kind);
    for (const value of values) this.#writtenValues.add(value);
  }

  /**
   * Whether a step changes its node, is not budgeted, and sends only messages whose delivery would now be a no-op.
   * An example is a request to a node that is not the leader.
   */
  #sendsOnlyNoOps(from: Ids, { effect, to }: WalkStep<Ids>): boolean {
    if (effect === undefined || isBudgeted(effect) || effect.sends.length === 0) return false;
    if (!changesVariable(effect, from, to)) return false;
    const deliveries: WalkStep<Ids>[] = [];
    for (let n = 0; n < effect.sends.length; n += 2) {
      const message = effect.sends[n + 1];
      for (const handler of this.#unpaced.handlersOf(effect.sends[n], message)) {
        const choice = this.#unpaced.choicesOf(to, handler).find((one) => one.message === message);
        if (choice !== undefined && handler.role === "delivery")
          deliveries.push(...this.#unpaced.steps(to, choice));
      }
    }
    return deliveries.length > 0 && deliveries.every((delivery) => isNoOp(to, delivery));
  }
}

/** Whether a delivery only removes its message. */
function isNoOp(from: Ids, { effect, to }: WalkStep<Ids>): boolean {
  return effect !== undefined && effect.sends.length === 0 && !changesVariable(effect, from, to);
}

function endDelays(delays: Delays, node: number): void {
  for (const [key, awaited] of delays) if (awaited === node) delays.delete(key);
}

/** Returns a hash of a choice. Without a message, it is the ordinal of the action instance. */
function keyOf({ instance, content }: Choice): number {
  return (content + instance.ordinal) | 0;
}
