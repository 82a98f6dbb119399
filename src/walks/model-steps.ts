/**
 * The moves and steps of a model, on the engine's part ids and memoized evaluations. States are not stored, and there is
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

/** The moves that receive from one link, and their offers for the part that the link had last. */
interface LinkOffers {
  readonly slot: number;
  readonly moves: readonly ActionInstance[];
  part: number;
  offers: readonly Choice[];
}

export class ModelSteps {
  readonly nodes: readonly string[];
  readonly moves: readonly ActionInstance[];
  readonly evaluations: Evaluations;
  readonly #engine: Engine;
  readonly #scratch: Ids;
  readonly #localOffers: readonly Choice[];
  readonly #links: readonly LinkOffers[];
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
    this.moves = transitions.instances.map((instance) => moveOf(instance, this.nodes));
    const slotOf = ({ ordinal }: ActionInstance): number => transitions.instances[ordinal].slot;
    const local = this.moves.filter((move) => slotOf(move) < 0);
    const receiving = this.moves.filter((move) => slotOf(move) >= 0);
    this.#localOffers = local.map((move) => ({ move, message: -1, content: 0 }));
    this.#links = groups(receiving, slotOf).map((moves) => ({
      slot: slotOf(moves[0]),
      moves,
      part: -1,
      offers: [],
    }));
    this.#ownerAt = model.variables.flatMap((variable) =>
      variable.slots.map((slot) =>
        variable.owners.length === 1 ? this.nodes.indexOf(nameOfId(variable.ownerIds(slot)[0])) : NO_NODE,
      ),
    );
  }

  offersOf(state: Ids, move: ActionInstance): readonly Choice[] {
    const { transitions } = this.#engine;
    const instance = transitions.instances[move.ordinal];
    if (instance.slot < 0) return [{ move, message: -1, content: 0 }];
    const offers: Choice[] = [];
    for (const message of transitions.messagesFor(instance, state))
      offers.push({ move, message, content: this.contentOf(instance.slot, message) });
    return offers.length < 2 ? offers : offers.sort((a, b) => a.content - b.content);
  }

  /** Returns the moves that may take a message. They include the faults of its network. */
  handlersOf(link: number, message: number): readonly ActionInstance[] {
    const key = link + message * this.#scratch.length;
    let handlers = this.#handlers.get(key);
    if (handlers === undefined) {
      const { transitions } = this.#engine;
      const moves = this.#links.find(({ slot }) => slot === link)?.moves ?? [];
      handlers = moves.filter(({ ordinal }) => transitions.receives(transitions.instances[ordinal], message));
      this.#handlers.set(key, handlers);
    }
    return handlers;
  }

  /** Whether a move receives from a FIFO link. */
  isFifo({ ordinal }: ActionInstance): boolean {
    return this.#engine.transitions.instances[ordinal].action.receive?.network.role === "channel";
  }

  /** Returns a hash of a message that is the same in every engine. */
  contentOf(link: number, message: number): number {
    const { parts, memory } = this.#engine;
    return memory.arena[parts.rowOf(parts.kinds[parts.kindAt[link]].members, message) + PART_ROW.hashHigh];
  }

  offers(state: Ids): Choice[] {
    const offers = this.#localOffers.slice();
    for (const link of this.#links) {
      const part = state[link.slot];
      if (part === EMPTY_LINK) continue;
      if (part !== link.part) {
        const found: Choice[] = [];
        for (const move of link.moves) for (const offer of this.offersOf(state, move)) found.push(offer);
        link.offers = found;
        link.part = part;
      }
      for (const offer of link.offers) offers.push(offer);
    }
    return offers;
  }

  steps(state: Ids, offer: Choice): readonly WalkStep<Ids>[] {
    const { outcomes, threw } = this.evaluations.of(state, offer.move, offer.message);
    const steps: WalkStep<Ids>[] = [];
    let stutters = false;
    for (const outcome of outcomes) {
      if (!this.apply(state, outcome, this.#scratch)) continue;
      if (equalWords(state, 0, this.#scratch, state.length)) {
        stutters = true;
        continue;
      }
      const { isFault, spendsBudget, writes } = outcome;
      const [to, node] = [this.#scratch.slice(), this.#actor(offer.move, writes)];
      steps.push({
        offer,
        outcome: steps.length,
        to,
        node,
        isFault,
        spendsBudget,
        threw: false,
        effect: outcome,
      });
    }
    if (threw || (stutters && this.failsByStuttering(state, offer.move.kind)))
      steps.push({
        offer,
        outcome: steps.length,
        to: state,
        node: offer.move.to,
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

export function moveOf({ action, bound, ordinal }: Instance, nodes: readonly string[]): ActionInstance {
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
