/**
 * Closes sets under local steps. The steps of a local state depend only on that state and on the context, which is the
 * values of the guards (locality.ts) and the open round. So they are computed once, whatever the other components hold.
 */

import { grouped } from "../../base/text/layout.ts";
import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import type { Rounds } from "../rounds/rounds.ts";
import type { BoxSpace } from "./box-space.ts";
import type { BoxCall, BoxCalls, CallEffect } from "./calls.ts";
import { CENTRE } from "./components.ts";
import { type Box, NONE } from "./local-sets.ts";
import { ABSENT, IdMap, PairMap, Rows } from "./tables.ts";

/**
 * A larger or deeper closure may be infinite, and no property is checked before it is complete. The ordinary search can
 * then still find a violation.
 */
export const CLOSURE_MAX = 20_000;
const DEPTH_MAX = 200;

export interface LocalSuccessors {
  readonly effects: readonly CallEffect[];
  /** For each effect: the local state after it. */
  readonly targets: readonly number[];
  /** The actions of the node, and the deliveries from its inboxes, that may throw or have a global step. */
  readonly globalCalls: readonly BoxCall[];
}

export class Closure {
  /** Whether any local step has changed a local state. */
  hasSteps = false;
  /** The results of `offersOf`. A row has pairs of the id of a call and a set. */
  readonly offers = new Rows();
  readonly #space: BoxSpace;
  readonly #calls: BoxCalls;
  readonly #rounds: Rounds | null;
  readonly #contexts = new Rows();
  /** By centre and round. */
  readonly #contextIds = new PairMap();
  /** By context and component. */
  readonly #actions: (readonly (readonly BoxCall[])[])[] = [];
  readonly #steps: LocalSuccessors[] = [];
  // These three are keyed by a local state or a set, and by a context.
  readonly #stepsIds = new PairMap();
  readonly #closed = new PairMap();
  readonly #offersOf = new PairMap();
  /** By local state: the number of the last closure that has reached it. */
  readonly #reachedBy = new IdMap();
  #closureCount = 0;

  constructor(space: BoxSpace, calls: BoxCalls, rounds: Rounds | null) {
    this.#rounds = rounds;
    this.#space = space;
    this.#calls = calls;
  }

  contextOf(box: Box): number {
    const round = this.#rounds?.roundOf(box) ?? 0;
    const known = this.#contextIds.get(box[CENTRE], round);
    if (known !== ABSENT) return known;
    const { sets, locality } = this.#space;
    const centre = sets.firstOf(box[CENTRE]);
    const values = locality.guards.map((slot) => sets.partIn(centre, sets.components.cellAt[slot]));
    return this.#contextIds.set(box[CENTRE], round, this.#contexts.intern([round, ...values]));
  }

  /** Returns the closure of one set of a box. */
  closed(box: Box, component: number): number {
    const context = this.contextOf(box);
    const known = this.#closed.get(box[component], context);
    if (known !== ABSENT) return known;
    const { sets, locality } = this.#space;
    const mark = this.#closureCount++;
    const members = sets.sets.list(box[component]);
    for (const local of members) this.#reachedBy.set(local, mark);
    for (let at = 0, depth = 0, levelEnd = members.length; at < members.length; at++) {
      if (at === levelEnd) {
        levelEnd = members.length;
        if (++depth > DEPTH_MAX)
          locality.giveUp(`one node can take more than ${DEPTH_MAX} deliveries in a row`);
      }
      for (const target of this.stepsOf(members[at], box).targets) {
        if (this.#reachedBy.get(target) === mark) continue;
        this.#reachedBy.set(target, mark);
        members.push(target);
        this.hasSteps = true;
      }
      if (members.length > CLOSURE_MAX)
        locality.giveUp(`the deliveries to one node lead to more than ${grouped(CLOSURE_MAX)} local states`);
    }
    return this.#closed.set(box[component], context, sets.setOf(members));
  }

  /** Returns a row of `offers`: each global call of one set of a box, with the members that offer it. */
  offersOf(box: Box, component: number): number {
    const context = this.contextOf(box);
    const known = this.#offersOf.get(box[component], context);
    if (known !== ABSENT) return known;
    const { sets } = this.#space;
    const offering = new Map<BoxCall, number[]>();
    for (const local of sets.sets.list(box[component]))
      for (const call of this.stepsOf(local, box).globalCalls) {
        const members = offering.get(call);
        if (members === undefined) offering.set(call, [local]);
        else members.push(local);
      }
    const pairs: number[] = [];
    for (const [call, members] of offering) pairs.push(call.id, sets.setOf(members));
    return this.#offersOf.set(box[component], context, this.offers.intern(pairs));
  }

  /** Returns the steps of a local state. With the other sets of `box`, it must form reachable states. */
  stepsOf(local: number, box: Box): LocalSuccessors {
    const context = this.contextOf(box);
    const known = this.#stepsIds.get(local, context);
    if (known !== ABSENT) return this.#steps[known];
    const steps = this.#computeSteps(local, box);
    this.#stepsIds.set(local, context, this.#steps.push(steps) - 1);
    return steps;
  }

  /** Returns the calls without a message that belong to a component. Those of the centre have only global steps. */
  actionsOf(box: Box, component: number): readonly BoxCall[] {
    const context = this.contextOf(box);
    if (this.#actions[context] === undefined) {
      const actions = box.map((): BoxCall[] => []);
      for (const call of this.#calls.spontaneous) actions[this.#ownerOf(call, box)].push(call);
      this.#actions[context] = actions;
    }
    return this.#actions[context][component];
  }

  /**
   * A call belongs to the node that it reads first after the guards, or else to the one node that it writes. Both are the
   * same in all states of a context. The call can have no local step of another node.
   */
  #ownerOf(call: BoxCall, box: Box): number {
    const { trees, locality } = this.#space;
    let reader = CENTRE;
    const evaluation = trees.follow(call.tree, box, ({ cell }) => {
      reader = cell.component;
      return locality.guards.includes(cell.slot);
    });
    if (evaluation === null) return reader;
    const writers = new Set(evaluation.outcomes.map(({ effect }) => effect.localChange?.component ?? CENTRE));
    return writers.size === 1 ? [...writers][0] : CENTRE;
  }

  #computeSteps(local: number, box: Box): LocalSuccessors {
    const { sets, trees, locality } = this.#space;
    const component = sets.componentOf(local);
    const narrowed = box.with(component, sets.singleton(local));
    const effects: CallEffect[] = [];
    const targets: number[] = [];
    const globalCalls: BoxCall[] = [];
    for (const call of [...this.actionsOf(box, component), ...this.#deliveriesTo(local, component)]) {
      const evaluation = trees.follow(call.tree, narrowed, (read) => locality.mayRead(component, read));
      let isGlobal = evaluation === null || evaluation.threw;
      for (const { effect, isLocal } of evaluation?.outcomes ?? []) {
        isGlobal ||= !isLocal;
        const timing = isLocal ? (this.#rounds?.timingOf(effect, local, box) ?? "now") : null;
        isGlobal ||= timing === "later";
        const target = timing === "now" ? effect.localChange!.apply(local) : NONE;
        if (target === NONE) continue;
        this.#space.noteStep(effect.action);
        effects.push(effect);
        targets.push(target);
      }
      if (isGlobal) globalCalls.push(call);
    }
    return { effects, targets, globalCalls };
  }

  #deliveriesTo(local: number, component: number): BoxCall[] {
    const { sets } = this.#space;
    const calls: BoxCall[] = [];
    for (const cell of sets.components.cellsOf[component]) {
      const part = sets.partIn(local, cell);
      if (cell.variable.network !== null && !cell.isOutbox && part !== EMPTY_LINK)
        calls.push(...this.#calls.deliveries(cell.slot, part));
    }
    return calls;
  }
}
