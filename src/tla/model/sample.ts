/**
 * Samples the values of a specification with a few short walks. Every thread must get the same states, so the walks are
 * deterministic. A walk prefers the actions that were taken least often, which leads it deep into a protocol.
 */

import { nextSeed } from "../../base/congruential.ts";
import { Frame } from "../compile/frame.ts";
import { attempt } from "../errors.ts";
import type { Program } from "../program.ts";
import { drawsSoFar } from "../values/chance.ts";
import { codeOf } from "../values/code.ts";
import { force } from "../values/lazy.ts";
import { listingAtMost } from "../values/sets.ts";
import { type TlaValue, tupleOf } from "../values/value.ts";
import type { TlaAction } from "./split.ts";

export type VariableValues = readonly TlaValue[];

const STEPS_MAX = 400;
const RUNS_MAX = 40_000;
/** Limits random draws. An action that draws many values is slow, because it tries their combinations. */
const DRAWS_MAX = 50_000;
const DEPTH_MAX = 80;
/** Sampling ends after this many consecutive walks without a new state. */
const FUTILE_MAX = 3;
/**
 * Sampling stops when it would list a set with more members than this. That is no error, because the search may
 * never reach the state that needs the set.
 */
const LISTED_MAX = 2 ** 14;
const CHOICES_MAX = 64;
/** A walk ends at a state whose text encoding is longer than this, because values may grow without bound. */
const TEXT_LENGTH_MAX = 5000;

const predecessors = new WeakMap<VariableValues, VariableValues>();

/** Returns the state from which a walk reached a sampled state; undefined for an initial state. */
export function predecessorOf(state: VariableValues): VariableValues | undefined {
  return predecessors.get(state);
}

export function valuesIn(program: Program, built: Frame): VariableValues {
  return program.variables.map((variable) => force(built.get(variable)));
}

/**
 * A walk tries one successor of each action, and ends if none of them is new and within the constraints. With
 * `triesAll`, it tries every successor. That takes longer for each step, so the sample is smaller.
 */
export function sampleOf(
  program: Program,
  actions: readonly TlaAction[],
  starts: readonly VariableValues[],
  triesAll = false,
): VariableValues[] {
  const stepsMax = triesAll ? STEPS_MAX / 4 : STEPS_MAX;
  const moves = actions.flatMap(({ term, locals, rows }) => {
    const solve = program.compiler.solver(term, locals, "next");
    return rows.map((row) => ({ taken: 0, solve, row }));
  });
  const [ofStates, invariants, ofSteps] = [
    program.constraints,
    program.invariants,
    program.actionConstraints,
  ].map((all) => all.map(({ term }) => program.evaluator(term)));
  const seen = new Map<string, VariableValues>();
  const drawnBefore = drawsSoFar();
  let steps = 0;
  let runs = 0;
  let seed = 1;
  for (let futile = 0; starts.length > 0 && futile < FUTILE_MAX && !isTired();) {
    const before = seen.size;
    if (attempt<unknown>(() => listingAtMost(LISTED_MAX, walk), null) === null) break;
    futile = seen.size === before ? futile + 1 : 0;
  }
  return [...seen.values()];

  function isTired(): boolean {
    return steps >= stepsMax || runs >= RUNS_MAX || drawsSoFar() - drawnBefore >= DRAWS_MAX;
  }

  function walk(): void {
    const passed = new Set<string>();
    const start = starts[Math.floor(random() * starts.length)];
    for (let state: VariableValues | null = start; state !== null; state = step(state, passed)) {
      const text = codeOf(tupleOf(state));
      seen.set(text, state);
      passed.add(text);
      steps = invariants.every((holds) => holds(state, null)) ? steps + 1 : stepsMax;
      if (isTired() || passed.size === DEPTH_MAX || text.length > TEXT_LENGTH_MAX) return;
    }
  }

  function step(state: VariableValues, passed: ReadonlySet<string>): VariableValues | null {
    const ranked = moves.map((move) => ({ move, rank: (move.taken + 1) * random() }));
    for (const { move } of ranked.sort((a, b) => a.rank - b.rank)) {
      runs++;
      const found: VariableValues[] = [];
      move.solve(Frame.of(state), move.row, (built) => found.push(valuesIn(program, built)) >= CHOICES_MAX);
      if (found.length === 0) continue;
      move.taken++;
      do {
        const [next] = found.splice(Math.floor(random() * found.length), 1);
        predecessors.set(next, state);
        if (passed.has(codeOf(tupleOf(next)))) continue;
        if (ofSteps.every((test) => test(state, next)) && ofStates.every((test) => test(next, null)))
          return next;
      } while (triesAll && found.length > 0);
    }
    return null;
  }

  function random(): number {
    seed = nextSeed(seed);
    return seed / 2 ** 32;
  }
}
