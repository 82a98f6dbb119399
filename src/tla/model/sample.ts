/**
 * Samples the values of a specification with a few short walks. Every thread must get the same states, so the walks are
 * deterministic. A walk prefers the actions that were taken least often, which leads it deep into a protocol.
 */

import { Frame } from "../compile/frame.ts";
import { attempt } from "../compile/runtime.ts";
import type { Program } from "../program.ts";
import { drawCount } from "../values/chance.ts";
import { codeOf } from "../values/code.ts";
import { force } from "../values/lazy.ts";
import { listingAtMost } from "../values/sets.ts";
import { tupleOf, type Value } from "../values/value.ts";
import type { TlaAction } from "./tla-model.ts";

export type Values = readonly Value[];

const STEPS_MAX = 400;
const RUNS_MAX = 40_000;
/** Limits random draws. An action that draws many values is slow, because it tries their combinations. */
const DRAWS_MAX = 50_000;
const DEPTH_MAX = 80;
/** Sampling ends after this many consecutive walks without a new state. */
const FUTILE_MAX = 3;
/**
 * Sampling stops when it would list a set with more members than this. That is no error, because the search may never
 * reach the state that needs the set.
 */
const LISTED_MAX = 2 ** 14;
const CHOICES_MAX = 64;
/** A walk ends at a state whose text encoding is longer than this, because values may grow without bound. */
const TEXT_LENGTH_MAX = 5000;

export function valuesIn(program: Program, built: Frame): Values {
  return program.variables.map((variable) => force(built.get(variable)));
}

export function sampleOf(
  program: Program,
  actions: readonly TlaAction[],
  starts: readonly Values[],
): Values[] {
  const walker = new Walker(program, actions);
  for (let futile = 0; starts.length > 0 && futile < FUTILE_MAX && !walker.isTired; ) {
    const before = walker.seen.size;
    if (attempt<unknown>(() => listingAtMost(LISTED_MAX, () => walker.walk(starts)), null) === null) break;
    futile = walker.seen.size === before ? futile + 1 : 0;
  }
  return [...walker.seen.values()];
}

class Walker {
  readonly seen = new Map<string, Values>();
  readonly #moves: { taken: number; readonly from: (state: Values) => Values[] }[];
  readonly #isAllowed: (from: Values, to: Values) => boolean;
  readonly #violates: (state: Values) => boolean;
  readonly #drawnBefore = drawCount;
  #steps = 0;
  #runs = 0;
  #seed = 1;

  constructor(program: Program, actions: readonly TlaAction[]) {
    this.#moves = actions.flatMap(({ term, parameters, rows }) => {
      const solve = program.compiler.solver(
        term,
        parameters.map(({ local }) => local),
        "next",
      );
      return rows.map((row) => ({
        taken: 0,
        from(state: Values) {
          const found: Values[] = [];
          solve(Frame.of(state), row, (built) => found.push(valuesIn(program, built)) >= CHOICES_MAX);
          return found;
        },
      }));
    });
    const ofStates = program.constraints.map(({ term }) => program.evaluator(term));
    const invariants = program.invariants.map(({ term }) => program.evaluator(term));
    this.#violates = (state) => !invariants.every((holds) => holds(state, null));
    const ofSteps = program.actionConstraints.map(({ term }) => program.evaluator(term));
    this.#isAllowed = (from, to) =>
      ofSteps.every((test) => test(from, to)) && ofStates.every((test) => test(to, null));
  }

  get isTired(): boolean {
    return this.#steps >= STEPS_MAX || this.#runs >= RUNS_MAX || drawCount - this.#drawnBefore >= DRAWS_MAX;
  }

  walk(starts: readonly Values[]): void {
    const passed = new Set<string>();
    for (let state: Values | null = this.#pick(starts); state !== null; state = this.#step(state, passed)) {
      const text = codeOf(tupleOf(state));
      this.seen.set(text, state);
      passed.add(text);
      this.#steps = this.#violates(state) ? STEPS_MAX : this.#steps + 1;
      if (this.isTired || passed.size === DEPTH_MAX || text.length > TEXT_LENGTH_MAX) return;
    }
  }

  #step(state: Values, passed: ReadonlySet<string>): Values | null {
    const ranked = this.#moves.map((move) => ({ move, rank: (move.taken + 1) * this.#random() }));
    for (const { move } of ranked.sort((a, b) => a.rank - b.rank)) {
      this.#runs++;
      const found = move.from(state);
      if (found.length === 0) continue;
      move.taken++;
      const next = this.#pick(found);
      if (!passed.has(codeOf(tupleOf(next))) && this.#isAllowed(state, next)) return next;
    }
    return null;
  }

  #pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.#random() * items.length)]!;
  }

  #random(): number {
    this.#seed = (Math.imul(this.#seed, 1664525) + 1013904223) >>> 0;
    return this.#seed / 2 ** 32;
  }
}
