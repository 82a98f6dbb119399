/** The sampling profile of a program: its actions, sampled states and variable shapes. Computed once in each thread. */

import { type SelectingCondition, sieveOf } from "../compile/sieve.ts";
import { attempt } from "../errors.ts";
import type { Program } from "../program.ts";
import { type SplitShape, shaperOf, type UsageHints } from "../split/shape.ts";
import { isFixed } from "../terms/level.ts";
import { childrenOf, type Term } from "../terms/term.ts";
import type { TlaValue } from "../values/value.ts";
import { sampleOf, type VariableValues, valuesIn } from "./sample.ts";
import { splitActions, type TlaAction } from "./split.ts";

export interface SamplingProfile {
  readonly actions: readonly TlaAction[];
  readonly sample: readonly VariableValues[];
  /** The states by which actions are divided. All else uses `sample`, on which the form of a checkpoint depends. */
  readonly actionSample: readonly VariableValues[];
  /** Indexed by variable. */
  readonly shapes: readonly SplitShape[];
  /** Undefined if there is no initial state, or if one of the first has an error. */
  readonly firstStart: VariableValues | undefined;
  /** Returns the initial states, each as often as TLC generates it. */
  initialStates(): readonly VariableValues[];
  /** Visits the same states, without keeping them. */
  visitInitial(visit: (state: VariableValues) => void): void;
}

/** Walks start from one of the first STARTS_MAX initial states. */
const STARTS_MAX = 2000;

/** A sample with fewer states cannot show which pieces of an action get more cache hits than the whole. */
const SAMPLE_MIN = 50;

const profiles = new WeakMap<Program, SamplingProfile>();

export function profileOf(program: Program): SamplingProfile {
  return profiles.getOrInsertComputed(program, () => sampled(program));
}

function sampled(program: Program): SamplingProfile {
  const { init, next } = program;
  if (init === null || next === null)
    return {
      actions: [],
      sample: [],
      actionSample: [],
      shapes: [],
      firstStart: undefined,
      initialStates: () => [[]],
      visitInitial: (visit) => visit([]),
    };
  const solve = program.compiler.solver(init, [], "initial");
  const solveUntil = (isLast: (state: VariableValues) => unknown): void =>
    program.compiler.lastingMisses.watch(() =>
      solve(null, [], (built) => isLast(valuesIn(program, built)) === true),
    );
  const first = (count: number): VariableValues[] => {
    const states: VariableValues[] = [];
    solveUntil((state) => states.push(state) >= count);
    return states;
  };
  // Ignore an error here. The search reports it later.
  const starts = attempt(() => first(STARTS_MAX), null);
  let all = starts !== null && starts.length < STARTS_MAX ? starts : null;
  const actions = splitActions(program, next);
  const sample = sampleOf(program, actions, starts ?? []);
  // Walks end early if most successors of a large action change nothing, or violate a constraint.
  const larger = sample.length < SAMPLE_MIN ? sampleOf(program, actions, starts ?? [], true) : sample;
  const columns = program.variables.map(({ index }) => [
    ...new Set([...sample, ...(starts ?? [])].map((state) => state[index])),
  ]);
  const shapeOf = shaperOf(columns, program.symmetry, usageIn(next));
  return {
    actions,
    sample,
    actionSample: larger.length < SAMPLE_MIN ? sample : larger,
    shapes: columns.map((values) => shapeOf(values)),
    firstStart: starts?.[0],
    initialStates() {
      all ??= first(Number.POSITIVE_INFINITY);
      return all;
    },
    visitInitial: (visit) => (all === null ? solveUntil(visit) : all.forEach(visit)),
  };
}

/**
 * Returns the fields of a condition that make good bucket keys. Returns none if the condition is a library operator,
 * as in `m.term > t`, because such a test rules out too few buckets.
 */
function selectedBy({ term, fields }: SelectingCondition): readonly TlaValue[] {
  return term.kind === "native" ? [] : fields;
}

function usageIn(next: Term): UsageHints {
  const sifted = new Map<TlaValue, number>();
  let subtractsBags = false;
  const terms = new Set([next]);
  for (const term of terms) {
    if (isFixed(term)) continue;
    for (const child of childrenOf(term)) terms.add(child);
    if (term.kind === "call") terms.add(term.definition.body);
    if (term.kind === "native" && term.native.name === "(-)") subtractsBags = true;
    if (term.kind !== "binder") continue;
    for (const bound of term.bounds.filter(({ set }) => set !== null && !isFixed(set)))
      for (const field of new Set(sieveOf(term, bound).conditions.flatMap(selectedBy)))
        sifted.set(field, (sifted.get(field) ?? 0) + 1);
  }
  return { sifted, subtractsBags };
}
