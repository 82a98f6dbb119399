/**
 * The schedules of walks expect a system that becomes quiet unless a step spends a budget. A spec that follows a paper is
 * different: it limits its terms with `m.bound`, its leader sends heartbeats at any time, and its free steps undo each other.
 * This view gives one walk the expected system. It only omits steps, so every path is real.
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
  /** The step of its receiver for which a message without effect waits. With "nothing", the message is delivered. */
  readonly idleAwaits: "nothing" | "change" | "event";
  /** How often an action instance that only sends may be taken between two events. Its node must change each time. */
  readonly sendsMax: number;
  /** Whether the walk avoids futile steps, and treats a kind of step that undoes others as an event. */
  readonly isThrifty: boolean;
}

export class PacedSystem implements System<Ids> {
  readonly nodes: readonly string[];
  readonly instances: readonly ActionInstance[];
  readonly starts: readonly Ids[];
  readonly #whole: ModelSystem;
  readonly #pace: Pacing;
  /** The choices that wait, each with the node whose next change, or next event, releases it. */
  readonly #untilChange = new Map<number, number>();
  readonly #untilEvent = new Map<number, number>();
  /** By the ordinal of an action instance that only sends: its steps since the last event. */
  readonly #sendCounts = new Map<number, number>();
  /** The hashes of the values that steps have given to variables, and the local kinds that have only restored such values. */
  readonly #values = new Set<number>();
  readonly #undoing = new Set<number>();

  constructor(whole: ModelSystem, pace: Pacing) {
    this.nodes = whole.nodes;
    this.instances = whole.instances;
    this.starts = whole.starts;
    this.#whole = whole;
    this.#pace = pace;
  }

  choicesOf(state: Ids, instance: ActionInstance): readonly Choice[] {
    return this.#whole.choicesOf(state, instance).filter((choice) => !this.#waits(choice));
  }

  choices(state: Ids): Choice[] {
    return this.#whole.choices(state).filter((choice) => !this.#waits(choice));
  }

  steps(state: Ids, choice: Choice): readonly WalkStep<Ids>[] {
    const steps = this.#whole.steps(state, choice);
    if (choice.instance.role === "delivery") return this.#deliveries(state, choice, steps);
    if (choice.instance.role === "fault" || steps.length === 0) return steps;
    const isUndoing = this.#undoing.has(choice.instance.kind);
    return steps
      .filter((step) => !this.#pace.isThrifty || !this.#isFutile(state, step))
      .map((step) => (isUndoing || step.effect?.passesBound ? { ...step, spendsBudget: true } : step));
  }

  check(from: Ids, step: WalkStep<Ids>): Checked {
    this.#note(from, step);
    return this.#whole.check(from, step);
  }

  checkEnd(state: Ids): string | null {
    return this.#whole.checkEnd(state);
  }

  #note(from: Ids, step: WalkStep<Ids>): void {
    const { choice, effect, node, to } = step;
    if (effect === undefined) return;
    if (step.spendsBudget || isBudgeted(effect)) this.#noteEvent(node);
    if (changesVariable(effect, from, to)) release(this.#untilChange, node);
    else this.#noteSend(choice, node);
    if (this.#pace.isThrifty) this.#noteValues(choice.instance, this.#whole.changedValues(from, to));
  }

  #waits(choice: Choice): boolean {
    const key = keyOf(choice);
    return this.#untilChange.has(key) || this.#untilEvent.has(key);
  }

  #deliveries(state: Ids, choice: Choice, steps: readonly WalkStep<Ids>[]): readonly WalkStep<Ids>[] {
    const { idleAwaits } = this.#pace;
    // On a FIFO link, a step without effect makes way for the next message.
    if (idleAwaits === "nothing" || this.#whole.isFifo(choice.instance)) return steps;
    const useful = steps.filter((step) => !isIdle(state, step));
    if (useful.length > 0) return useful;
    const waiting = idleAwaits === "event" && steps.length > 0 ? this.#untilEvent : this.#untilChange;
    waiting.set(keyOf(choice), choice.instance.to);
    return useful;
  }

  #noteEvent(node: number): void {
    release(this.#untilEvent, node);
    for (const ordinal of this.#sendCounts.keys()) this.#untilChange.delete(ordinal);
    this.#sendCounts.clear();
  }

  /** Without this, heartbeats would fill the walk. A FIFO link may have the same message twice. */
  #noteSend(choice: Choice, node: number): void {
    const { ordinal, role } = choice.instance;
    if (role !== "local") {
      if (!this.#whole.isFifo(choice.instance)) this.#untilChange.set(keyOf(choice), node);
      return;
    }
    const count = (this.#sendCounts.get(ordinal) ?? 0) + 1;
    this.#sendCounts.set(ordinal, count);
    this.#untilChange.set(ordinal, count < this.#pace.sendsMax ? node : NO_NODE);
  }

  #noteValues({ role, kind }: ActionInstance, values: readonly number[]): void {
    if (role === "local" && values.length > 0 && values.every((value) => this.#values.has(value)))
      this.#undoing.add(kind);
    for (const value of values) this.#values.add(value);
  }

  /** Whether a free step changes its node, and sends only messages that would now have no effect, like a call to a non-leader. */
  #isFutile(from: Ids, { effect, to }: WalkStep<Ids>): boolean {
    if (effect === undefined || isBudgeted(effect) || effect.sends.length === 0) return false;
    if (!changesVariable(effect, from, to)) return false;
    const answers: WalkStep<Ids>[] = [];
    for (let n = 0; n < effect.sends.length; n += 2) {
      const message = effect.sends[n + 1];
      for (const instance of this.#whole.handlersOf(effect.sends[n], message)) {
        const choice = this.#whole.choicesOf(to, instance).find((one) => one.message === message);
        if (choice !== undefined && instance.role === "delivery")
          answers.push(...this.#whole.steps(to, choice));
      }
    }
    return answers.length > 0 && answers.every((answer) => isIdle(to, answer));
  }
}

/** Whether a delivery only removes its message. */
function isIdle(from: Ids, { effect, to }: WalkStep<Ids>): boolean {
  return effect !== undefined && effect.sends.length === 0 && !changesVariable(effect, from, to);
}

function release(waiting: Map<number, number>, node: number): void {
  for (const [key, owner] of waiting) if (owner === node) waiting.delete(key);
}

/** The key of a local choice is the ordinal of its action instance. */
function keyOf({ instance, content }: Choice): number {
  return (content + instance.ordinal) | 0;
}
