/**
 * The action instances and steps of a model, on the engine's part ids and memoized evaluations. States are not stored, and there is
 * no symmetry reduction. Every order here depends on contents and never on ids, so all threads take the same walks.
 */

import { groups } from "../base/maps.ts";
import type { Engine } from "../engine/engine.ts";
import type { Instance } from "../engine/evaluation/instances.ts";
import { toItfName } from "../engine/itf.ts";
import { ROW as PART_ROW } from "../engine/parts/part-table.ts";
import { EMPTY_LINK } from "../engine/parts/part-values.ts";
import { equalWords } from "../engine/parts/words.ts";
import type { Model } from "../spec/model/model.ts";
import { membersOf, nameOfId } from "../spec/values/ids.ts";
import { Evaluations, type OutcomeEffect } from "./evaluations.ts";
import { type ActionInstance, type Choice, NO_NODE, type WalkStep } from "./system.ts";

export type Ids = Int32Array;

/** The cache of the results of operations is emptied at this size. */
const RESULTS_MAX = 2 ** 19;

/** The action instances that receive from one link, and their choices for the part that the link had last. */
interface LinkChoices {
  readonly slot: number;
  readonly instances: readonly ActionInstance[];
  part: number;
  choices: readonly Choice[];
}

export class ModelSteps {
  readonly nodes: readonly string[];
  readonly instances: readonly ActionInstance[];
  readonly evaluations: Evaluations;
  readonly #engine: Engine;
  readonly #scratch: Ids;
  readonly #localChoices: readonly Choice[];
  readonly #links: readonly LinkChoices[];
  /** By slot: the node that owns it alone, or NO_NODE. */
  readonly #ownerAt: readonly number[];
  /** The results of `handlersOf`. */
  readonly #handlers = new Map<number, readonly ActionInstance[]>();
  /** By operation: its results by part. */
  #results: Map<number, number>[] = [];
  #resultCount = 0;

  constructor(engine: Engine) {
    const { model, transitions } = engine;
    this.#engine = engine;
    this.evaluations = new Evaluations(engine);
    this.#scratch = new Int32Array(model.slotCount);
    this.nodes = nodeNames(model);
    this.instances = transitions.instances.map((instance) => describedInstance(instance, this.nodes));
    const slotOf = ({ ordinal }: ActionInstance): number => transitions.instances[ordinal].slot;
    const local = this.instances.filter((instance) => slotOf(instance) < 0);
    const receiving = this.instances.filter((instance) => slotOf(instance) >= 0);
    this.#localChoices = local.map((instance) => ({ instance, message: -1, content: 0 }));
    this.#links = groups(receiving, slotOf).map((instances) => ({
      slot: slotOf(instances[0]),
      instances,
      part: -1,
      choices: [],
    }));
    this.#ownerAt = model.variables.flatMap((variable) =>
      variable.slots.map((slot) =>
        variable.owners.length === 1 ? this.nodes.indexOf(nameOfId(variable.ownerIds(slot)[0])) : NO_NODE,
      ),
    );
  }

  choicesOf(state: Ids, instance: ActionInstance): readonly Choice[] {
    const { transitions } = this.#engine;
    const compiled = transitions.instances[instance.ordinal];
    if (compiled.slot < 0) return [{ instance, message: -1, content: 0 }];
    const choices: Choice[] = [];
    for (const message of transitions.messagesFor(compiled, state))
      choices.push({ instance, message, content: this.contentOf(compiled.slot, message) });
    return choices.length < 2 ? choices : choices.sort((a, b) => a.content - b.content);
  }

  /** Returns the action instances that may take a message. They include the faults of its network. */
  handlersOf(link: number, message: number): readonly ActionInstance[] {
    const key = link + message * this.#scratch.length;
    let handlers = this.#handlers.get(key);
    if (handlers === undefined) {
      const { transitions } = this.#engine;
      const instances = this.#links.find(({ slot }) => slot === link)?.instances ?? [];
      handlers = instances.filter(({ ordinal }) =>
        transitions.receives(transitions.instances[ordinal], message),
      );
      this.#handlers.set(key, handlers);
    }
    return handlers;
  }

  /** Whether an action instance receives from a FIFO link. */
  isFifo({ ordinal }: ActionInstance): boolean {
    return this.#engine.transitions.instances[ordinal].action.receive?.network.role === "channel";
  }

  /** Returns a hash of a message that is the same in every engine. */
  contentOf(link: number, message: number): number {
    const { parts, memory } = this.#engine;
    return memory.arena[parts.rowOf(parts.kinds[parts.kindAt[link]].members, message) + PART_ROW.hashHigh];
  }

  choices(state: Ids): Choice[] {
    const choices = this.#localChoices.slice();
    for (const link of this.#links) {
      const part = state[link.slot];
      if (part === EMPTY_LINK) continue;
      if (part !== link.part) {
        const found: Choice[] = [];
        for (const instance of link.instances)
          for (const choice of this.choicesOf(state, instance)) found.push(choice);
        link.choices = found;
        link.part = part;
      }
      for (const choice of link.choices) choices.push(choice);
    }
    return choices;
  }

  steps(state: Ids, choice: Choice): readonly WalkStep<Ids>[] {
    const { outcomes, threw } = this.evaluations.of(state, choice.instance, choice.message);
    const steps: WalkStep<Ids>[] = [];
    let stutters = false;
    for (const outcome of outcomes) {
      if (!this.apply(state, outcome, this.#scratch)) continue;
      if (equalWords(state, 0, this.#scratch, state.length)) {
        stutters = true;
        continue;
      }
      const { isFault, spendsBudget, writes } = outcome;
      const [to, node] = [this.#scratch.slice(), this.#actor(choice.instance, writes)];
      steps.push({
        choice,
        outcome: steps.length,
        to,
        node,
        isFault,
        spendsBudget,
        threw: false,
        effect: outcome,
      });
    }
    if (threw || (stutters && this.failsByStuttering(state, choice.instance.kind)))
      steps.push({
        choice,
        outcome: steps.length,
        to: state,
        node: choice.instance.to,
        isFault: false,
        spendsBudget: false,
        threw,
      });
    return steps;
  }

  /** Whether a stuttering step of an action violates a step property. Only then does `steps` return such a step. */
  protected failsByStuttering(_state: Ids, _action: number): boolean {
    return false;
  }

  /** Writes the state after an outcome to `to`. Returns false if one of its writes is not possible. */
  apply(state: Ids, { writes, spendsBudget }: OutcomeEffect, to: Ids): boolean {
    const { ignored, transitions } = this.#engine;
    // Late in a walk most budgets are empty, so test them before the state is copied.
    for (let n = 0; spendsBudget && n < writes.length; n += 2)
      if (transitions.isBudget[writes[n]] === 1 && this.#result(writes[n + 1], state[writes[n]]) < 0)
        return false;
    for (let slot = 0; slot < state.length; slot++) to[slot] = state[slot];
    for (let n = 0; n < writes.length; n += 2) {
      to[writes[n]] = this.#result(writes[n + 1], to[writes[n]]);
      if (to[writes[n]] < 0) return false;
    }
    for (let n = 0; n < writes.length; n += 2)
      for (const link of ignored.linksAt[writes[n]])
        to[link.slot] = ignored.without(link, to[link.slot], to[link.receiver]);
    return true;
  }

  #result(code: number, part: number): number {
    if (code < 0) return -1 - code;
    this.#results[code] ??= new Map();
    let result = this.#results[code].get(part);
    if (result === undefined) {
      result = this.#engine.parts.operations.apply(code, part);
      this.#results[code].set(part, result);
      if (++this.#resultCount % RESULTS_MAX === 0) this.#results = [];
    }
    return result;
  }

  /** Returns the node that takes a step. If no argument names one, it is the first node whose variable is written. */
  #actor({ role, from, to }: ActionInstance, writes: readonly number[]): number {
    let node = role === "delivery" ? to : from;
    for (let n = 0; n < writes.length && node === NO_NODE; n += 2) node = this.#ownerAt[writes[n]];
    return node;
  }
}

export function nodeNames({ frontEnd, idSets }: Model): string[] {
  const declared = idSets.flatMap((set) => membersOf(set).map(nameOfId));
  return [...new Set([...declared, ...(frontEnd?.idSets.flatMap(({ members }) => members) ?? [])])];
}

export function describedInstance(
  { action, bound, ordinal }: Instance,
  nodes: readonly string[],
): ActionInstance {
  const given = Object.values(bound).map(toItfName);
  const ids = given.map((name) => nodes.indexOf(name)).filter((node) => node !== NO_NODE);
  return {
    ordinal,
    kind: action.ordinal,
    role: action.fault !== null ? "fault" : action.receive === null ? "local" : "delivery",
    from: ids[0] ?? NO_NODE,
    to: ids.at(-1) ?? NO_NODE,
    words: [action.name, ...given],
  };
}
