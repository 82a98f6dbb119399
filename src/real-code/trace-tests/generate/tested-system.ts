/**
 * A model with the steps that a search omits because they change nothing, but that code must get right. These *idle* steps
 * are stuttering steps, such as the second delivery of a vote, and disabled steps: those of `tryDisabled`, and the restart
 * of a node that has only persistent data. Without that restart, code could keep such data in memory.
 *
 * The idle steps of a choice follow its other steps, so those keep their numbers.
 */
import { BEYOND } from "../../../engine/evaluation/decision-tree.ts";
import { evaluateAction, look } from "../../../engine/evaluation/evaluate-spec.ts";
import { ROW } from "../../../engine/evaluation/evaluation-tree.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import type { PartAt } from "../../../engine/evaluation/observe.ts";
import { equalWords } from "../../../engine/parts/words.ts";
import { isRestart } from "../../../spec/faults/kinds.ts";
import { restartsBlindly } from "../../../spec/faults/restart.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { ModelSystem } from "../../../walks/model-system.ts";
import type { ActionInstance, Checked, Choice, System, WalkStep } from "../../../walks/system.ts";
import type { WalkSettings } from "../transferred.ts";

/** Returns the node that takes an action instance, as far as its arguments show. */
export function actorOf({ role, from, to }: ActionInstance): number {
  return role === "delivery" ? to : from;
}

interface DisabledStep extends WalkStep<Ids> {
  readonly isDisabled: true;
}

export function isDisabled(step: WalkStep<Ids>): boolean {
  return "isDisabled" in step;
}

/** Whether the action has thrown, or has violated a step property without a change. Such a step has no event. */
export function hasFailed(step: WalkStep<Ids>): boolean {
  return step.effect === undefined && !isDisabled(step);
}

export class TestedSystem implements System<Ids> {
  /** The same model without the idle steps. */
  readonly walked: ModelSystem;
  readonly nodes: readonly string[];
  readonly instances: readonly ActionInstance[];
  readonly starts: readonly Ids[];
  readonly #triedActions: WalkSettings["triedActions"];

  constructor(walked: ModelSystem, triedActions: WalkSettings["triedActions"]) {
    this.walked = walked;
    this.nodes = walked.nodes;
    this.instances = walked.instances;
    this.starts = walked.starts;
    this.#triedActions = triedActions;
  }

  choicesOf(state: Ids, instance: ActionInstance): readonly Choice[] {
    return this.walked.choicesOf(state, instance);
  }

  choices(state: Ids): Choice[] {
    return this.walked.choices(state);
  }

  steps(state: Ids, choice: Choice): readonly WalkStep<Ids>[] {
    const steps = [...this.walked.steps(state, choice)];
    // A step that stays in its state has failed. `check` reports it.
    if (steps.at(-1)?.to === state) return steps;
    const idle = { choice, to: state, node: actorOf(choice.instance), spendsBudget: false, threw: false };
    const { outcomes } = this.walked.evaluations.of(state, choice.instance, choice.message);
    if (outcomes.length === 0 && this.#isTried(state, choice)) {
      const disabled: DisabledStep = {
        ...idle,
        outcome: 0,
        isFault: choice.instance.role === "fault",
        isDisabled: true,
      };
      return [disabled];
    }
    if (outcomes.length === steps.length) return steps;
    const after = new Int32Array(state.length);
    for (const effect of outcomes)
      if (this.walked.apply(state, effect, after) && equalWords(state, 0, after, state.length))
        steps.push({ ...idle, outcome: steps.length, isFault: effect.isFault, effect });
    return steps;
  }

  check(from: Ids, step: WalkStep<Ids>): Checked {
    const isStuttering = step.to === from && step.effect !== undefined;
    return isStuttering || isDisabled(step) ? "inside" : this.walked.check(from, step);
  }

  /** A trace may end anywhere, so a deadlock is no failure. */
  checkEnd(): null {
    return null;
  }

  instanceOf({ instance }: Choice): Instance {
    return this.walked.engine.transitions.instances[instance.ordinal];
  }

  /** Returns the message of a choice, or null. */
  messageOf(choice: Choice): unknown {
    const { parts } = this.walked.engine;
    return choice.message < 0
      ? null
      : parts.message(parts.kindAt[this.instanceOf(choice).slot], choice.message);
  }

  /** Returns the slots that a choice reads in a state, apart from networks and budgets. */
  variablesRead(state: Ids, choice: Choice): number[] {
    const { transitions, parts, model } = this.walked.engine;
    return this.#evaluated(state, choice).slots.filter(
      (slot) => transitions.isBudget[slot] !== 1 && model.variables[parts.kindAt[slot]].network === null,
    );
  }

  /** The choice must be disabled. The user's code knows no bound, budget or outage, so these must not be the reason. */
  #isTried(state: Ids, choice: Choice): boolean {
    if (this.#triedActions === null) return false;
    const instance = this.instanceOf(choice);
    const { name, fault, isStandardFault, isHindered } = instance.action;
    const partAt = (): PartAt => this.walked.engine.values.whole(state);
    if (isStandardFault === true && isRestart(fault))
      return restartsBlindly.during(true, () => evaluateAction(instance, null, partAt()).outcomes.length > 0);
    if (!this.#triedActions.includes(name) || this.#mayBeLimited(state, choice)) return false;
    const argument = this.messageOf(choice) ?? instance.bound;
    return isHindered === undefined || !look(partAt(), (s) => isHindered(s, argument));
  }

  /** Whether the evaluation has hit a bound, or has read a budget that is used up. */
  #mayBeLimited(state: Ids, choice: Choice): boolean {
    const { transitions, parts } = this.walked.engine;
    const { slots, hasHitBound } = this.#evaluated(state, choice);
    const isUsedUp = (slot: number): boolean =>
      transitions.isBudget[slot] === 1 && parts.value(parts.kindAt[slot], state[slot]) === 0;
    return hasHitBound || slots.some(isUsedUp);
  }

  #evaluated(state: Ids, choice: Choice): { slots: number[]; hasHitBound: boolean } {
    const { transitions } = this.walked.engine;
    const row = transitions.evaluate(this.instanceOf(choice), choice.message, state);
    const { rows } = transitions.trees;
    const slots: number[] = [];
    for (let at = 0; at < rows[row + ROW.readCount]; at++) {
      const slot = (rows[row + ROW.reads + at] & (BEYOND - 1)) % state.length;
      if (!slots.includes(slot)) slots.push(slot);
    }
    return { slots, hasHitBound: rows[row + ROW.boundsHit] !== 0 };
  }
}
