/**
 * Gives the stored states without a mark a short search (engine/stuck/final-search.ts). Only the worker of rank 0 does that.
 * It takes the states of a level in the order of their content, so the result does not depend on the workers.
 */
import type { Engine } from "../../engine/engine.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import { CONTROL, STATS, total } from "../../engine/store/memory.ts";
import { StuckRule } from "../../engine/stuck/stuck-rule.ts";
import { hasTraitors } from "../../spec/byzantine.ts";
import { hashOfState } from "../bfs/breadth-first.ts";
import { rangeOf } from "../bfs/levels.ts";
import { throwIfStopped } from "../liveness/stopping.ts";
import { compareByContent } from "../trace/counterexample.ts";
import { STUCK } from "./control.ts";
import { MARK } from "./reaching.ts";

/** The work (see `FinalSearch.work`) for each direction: this much, and one unit for each stored state. */
const WORK_MIN = 150_000;

/** Once a stuck state is known, the search for a shorter trace gets this share of that work. */
const SHARE_FOR_TRACE = 1 / 3;

interface StuckState {
  readonly state: number;
  readonly depth: number;
}

export class ShortSearches {
  readonly #engine: Engine;
  readonly #rule: StuckRule;
  #workEnd = 0;
  #stuck: StuckState | null = null;

  constructor(engine: Engine) {
    this.#engine = engine;
    this.#rule = ruleIn(engine);
    if (hasTraitors(engine.model.idSets)) this.#unmarkSilent();
    this.#grantWork();
  }

  /** Marks the states of a level that reach a final state. Returns false if one is stuck, or if the work is used up. */
  settle(depth: number): boolean {
    const { marks, control } = this.#engine.memory;
    for (const state of this.#unmarkedAt(depth)) {
      if (this.#stuck?.depth === depth || this.#rule.work > this.#workEnd) break;
      throwIfStopped(this.#engine.memory);
      const reach = this.#rule.reachFrom(this.#engine.values.all(idsOf(this.#engine, state)));
      if (reach === "reaches" || reach === "excused") marks[state] = MARK.reaches;
      if (reach === "excused") control[STUCK.excusedCount]++;
      if (reach === "stuck") this.#stuck = { state, depth };
    }
    return this.#stuck?.depth !== depth && this.#rule.work <= this.#workEnd;
  }

  /** Looks for the stuck state with the least depth, and records the result. */
  conclude(): void {
    const { control } = this.#engine.memory;
    const end = this.#stuck?.depth ?? control[CONTROL.levelCount];
    this.#grantWork(this.#stuck === null ? 1 : SHARE_FOR_TRACE);
    for (let depth = 0; depth < end && this.settle(depth);) depth++;
    if (this.#stuck !== null) noteStuck(this.#engine, this.#stuck);
    else control[STUCK.isDecided] = isAllMarked(this.#engine) ? 1 : 0;
  }

  /** The sweeps have taken every stored step, and any of them may need the vote of a Byzantine node. */
  #unmarkSilent(): void {
    const { memory, space, values } = this.#engine;
    for (let state = 0; state < space.table.roots.idCount; state++)
      if (space.table.has(state) && this.#rule.mayBeSilent(values.all(idsOf(this.#engine, state))))
        memory.marks[state] = MARK.alone;
  }

  #grantWork(share = 1): void {
    this.#workEnd = this.#rule.work + share * (WORK_MIN + total(this.#engine.memory, STATS.distinct));
  }

  #unmarkedAt(depth: number): number[] {
    const { memory, space, parts } = this.#engine;
    const [first, end] = rangeOf(memory, depth, space.table.roots.idCount);
    const found: { readonly state: number; readonly hash: number }[] = [];
    for (let state = first; state < end; state++) {
      if (memory.marks[state] === MARK.reaches || !space.table.has(state)) continue;
      found.push({ state, hash: hashOfState(parts, idsOf(this.#engine, state), 0) });
    }
    const byContent = (a: number, b: number): number =>
      compareByContent(this.#engine, idsOf(this.#engine, a), idsOf(this.#engine, b));
    return found.sort((a, b) => a.hash - b.hash || byContent(a.state, b.state)).map(({ state }) => state);
  }
}

export function noteStuck({ memory: { control }, findings }: Engine, { state, depth }: StuckState): void {
  control[STUCK.found] = 1 + state;
  // A finding takes its depth from this word.
  control[CONTROL.depth] = depth;
  findings.noteDeadlock();
}

function ruleIn({ memory, values }: Engine): StuckRule {
  return new StuckRule(
    new Stepper(values.declared),
    memory.control[STUCK.needsOnlyStep] === 1 ? "step" : "final",
  );
}

function idsOf({ model, space }: Engine, state: number): Int32Array {
  const ids = new Int32Array(model.slotCount);
  space.table.load(state, ids);
  return ids;
}

/** Returns null if no state was found. Another worker may build the trace, so this repeats the short search. */
export function whyFoundIsStuck(engine: Engine): string | null {
  const found = engine.memory.control[STUCK.found];
  return found === 0 ? null : ruleIn(engine).whyStuck(engine.values.all(idsOf(engine, found - 1)));
}

export function isAllMarked({ memory, space }: Engine): boolean {
  const marks = memory.marks.subarray(0, space.table.roots.idCount);
  return marks.every((mark, state) => mark === MARK.reaches || !space.table.has(state));
}
