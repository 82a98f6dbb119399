/** Checks the states and steps of a box, and computes the boxes that its global steps lead to. */

import { assert } from "../../base/assert.ts";
import type { Check } from "../../engine/properties/check.ts";
import { failureOfAction } from "../../search/finding-names.ts";
import type { Rounds } from "../rounds/rounds.ts";
import type { BoxSpace } from "./box-space.ts";
import { type BoxCall, BoxCalls, type CallEffect } from "./calls.ts";
import { StateChecks } from "./checks/state-checks.ts";
import { StepChecks } from "./checks/step-checks.ts";
import { Closure } from "./closure.ts";
import { CENTRE, FIRST_NODE } from "./components.ts";
import { type Box, type LocalSets, NONE } from "./local-sets.ts";
import { hashOfPair } from "./tables.ts";

/** The steps that an expansion takes. A competing node enters the open round without a message, like a second candidate. */
export type StepSelection = "all" | "ofFirstNode" | "exceptCompeting" | "onlyCompeting";

/** The part of a search that depends on how a box holds its messages. */
export interface Expanding {
  /** Whether the last expansion has left out the step of a competing node. */
  readonly hasOmittedCompetingStep: boolean;
  readonly hasLocalSteps: boolean;
  /** See OnFinding. The caller may empty it. */
  readonly findings: Set<string | Check>;
  readonly states: StateChecks;
  expand(box: Box, whole: Box | null, steps: StepSelection): Box[];
  close(seed: Box, parent: Box | null): void;
}

export class BoxExpansion implements Expanding {
  hasOmittedCompetingStep = false;
  readonly findings = new Set<string | Check>();
  readonly closure: Closure;
  readonly states: StateChecks;
  readonly #space: BoxSpace;
  readonly #rounds: Rounds | null;
  readonly #calls: BoxCalls;
  readonly #steps: StepChecks;
  /** The round of the box that is expanded. */
  #round = 0;
  #wanted: StepSelection = "all";

  constructor(space: BoxSpace, rounds: Rounds | null) {
    const onFinding = (finding: string | Check): void => void this.findings.add(finding);
    this.#space = space;
    this.#rounds = rounds;
    this.#calls = new BoxCalls(space, rounds);
    this.closure = new Closure(space, this.#calls, rounds);
    this.states = new StateChecks(space, rounds?.readers ?? null, onFinding);
    this.#steps = new StepChecks(space, this.states, onFinding);
  }

  get hasLocalSteps(): boolean {
    return this.closure.hasSteps;
  }

  /**
   * Checks a box. Returns the seeds: boxes with the states that one global step leads to, within the constraints.
   * `whole`: the stored box, if `box` is a part of one that was expanded before.
   */
  expand(box: Box, whole: Box | null, steps: StepSelection = "all"): Box[] {
    const rounds = this.#rounds;
    this.#wanted = steps;
    this.#round = rounds?.roundOf(box) ?? 0;
    this.hasOmittedCompetingStep = false;
    const seeds = rounds?.closed(box, whole) ?? [];
    // A closed state stands for the same real states as the open state before it, which was checked.
    if (rounds?.isClosed(box)) this.states.checkForSteps(box);
    else if (steps !== "onlyCompeting") this.states.check(box);
    for (const call of this.closure.actionsOf(box, CENTRE)) this.#take(call, box, true, seeds);
    for (let component = CENTRE + 1; component < box.length; component++) {
      this.#steps.checkLocal(box, component, this.closure);
      if (steps !== "ofFirstNode" || component === FIRST_NODE) this.#takeOffers(box, component, seeds);
    }
    if (steps === "onlyCompeting") return seeds;
    this.#space.outboxes.forEachNext(box, (pending) => {
      for (const call of this.#calls.receiving(pending)) this.#take(call, box, true, seeds);
    });
    return seeds;
  }

  /** Closes the sets of a seed under local steps, in place. `parent`: the box whose step gave the seed, or null. */
  close(seed: Box, parent: Box | null): void {
    const { closure } = this;
    const hasSameContext = parent !== null && closure.contextOf(parent) === closure.contextOf(seed);
    for (let component = CENTRE + 1; component < seed.length; component++)
      if (!hasSameContext || seed[component] !== parent[component])
        seed[component] = closure.closed(seed, component);
    if (this.#space.engine.ignored.links.length === 0) return;
    for (let component = CENTRE + 1; component < seed.length; component++)
      seed[component] = this.#space.outboxes.withoutIgnored(seed[component], seed);
  }

  #takeOffers(box: Box, component: number, seeds: Box[]): void {
    const { offers } = this.closure;
    const set = box[component];
    const row = this.closure.offersOf(box, component);
    for (let at = 0; at < offers.lengthOf(row); at += 2) {
      box[component] = offers.at(row, at + 1);
      const call = this.#calls.all[offers.at(row, at)];
      // The closure omits a local action that opens a round.
      this.#take(call, box, call.message < 0 && this.#rounds !== null, seeds);
    }
    box[component] = set;
  }

  /** Takes the steps of a call. `takesAll` is false if the closure has already taken the local ones. */
  #take(call: BoxCall, box: Box, takesAll: boolean, seeds: Box[]): void {
    if (this.#wanted === "onlyCompeting" && call.message >= 0) return;
    const results: Box[] = [];
    this.#space.trees.walk(call.tree, box, ({ outcomes, threw }) => {
      if (threw) {
        this.#space.engine.findings.noteActionError(call.instance.action.ordinal);
        this.findings.add(failureOfAction(this.#space.engine.model, call.instance.action.name));
      }
      for (const { effect, isLocal } of outcomes)
        if ((takesAll || !isLocal) && canPay(this.#space, effect, box))
          this.#applyInOrder(effect, box, results);
    });
    for (const seed of united(results, this.#space.sets, this.#rounds)) seeds.push(seed);
  }

  #applyInOrder(effect: CallEffect, box: Box, results: Box[]): void {
    const rounds = this.#rounds;
    if (rounds === null) return this.#applyFlushed(effect, box, 0, results);
    assert(effect.flushed.length === 0, "no effect needs a flush with rounds", effect.action);
    rounds.forEachRound(effect, box, (round) => {
      const before = rounds.before(effect, round, box, this.#round);
      if (before === null) return;
      if (this.#wanted === "exceptCompeting" && rounds.isCompetingStep(effect, box))
        this.hasOmittedCompetingStep = true;
      else if (this.#wanted !== "onlyCompeting" || rounds.isCompetingStep(effect, box))
        this.#apply(effect, box, before.slice(), results);
    });
  }

  /** Adds the results of an effect to `results`. The first `flushedCount` of its outboxes are already flushed. */
  #applyFlushed(effect: CallEffect, box: Box, flushedCount: number, results: Box[]): void {
    if (flushedCount === effect.flushed.length) return this.#apply(effect, box, box.slice(), results);
    const next = (): void => this.#applyFlushed(effect, box, flushedCount + 1, results);
    this.#space.outboxes.flush(box, effect.flushed[flushedCount], next);
  }

  /** Makes the changes of an effect to `after`, which stands for the states of `box`. Checks the step and its result. */
  #apply(effect: CallEffect, box: Box, after: Box, results: Box[]): void {
    for (const change of effect.changes) {
      after[change.component] = this.#space.sets.image(after[change.component], change);
      if (after[change.component] === NONE) return;
    }
    this.#space.noteStep(effect.action);
    this.#steps.check(box, effect);
    if (this.#rounds !== null && this.#rounds.acts.all[effect.id].events.size > 0)
      this.states.checkAfterEvent(box[CENTRE], after);
    for (const piece of this.states.inside(after)) results.push(piece);
  }
}

/** Tries every budget, so that each one that is too small is reported as reached. A step may spend one several times. */
export function canPay({ sets, changes }: BoxSpace, { spends }: CallEffect, box: Box): boolean {
  if (spends.length === 0) return true;
  const left = sets.locals.list(sets.firstOf(box[CENTRE]));
  for (const { cell, code } of spends)
    if (left[cell.position] !== NONE)
      left[cell.position] = changes.operate(code, cell.slot, left[cell.position]);
  return spends.every(({ cell }) => left[cell.position] !== NONE);
}

/** Replaces boxes of one round that differ in the set of only one node by their union. Changes the boxes. */
export function united(
  boxes: Box[],
  sets: Pick<LocalSets, "union">,
  rounds: Pick<Rounds, "roundOf"> | null,
): Box[] {
  let left = boxes;
  for (let component = CENTRE + 1; left.length > 1 && component < left[0].length; component++) {
    const byRest = new Map<number, Box>();
    left = left.filter((box) => {
      const hash = hashWithout(box, component);
      const other = byRest.get(hash);
      if (other === undefined) byRest.set(hash, box);
      if (other === undefined || box.some((set, at) => at !== component && set !== other[at])) return true;
      if (rounds !== null && rounds.roundOf(box) !== rounds.roundOf(other)) return true;
      other[component] = sets.union(other[component], box[component]);
      return false;
    });
  }
  return left;
}

export function hashWithout(box: Box, component: number): number {
  let hash = 0;
  for (let at = 0; at < box.length; at++) if (at !== component) hash = hashOfPair(hash, box[at]);
  // A Map is fastest with small integers.
  return hash >> 2;
}
