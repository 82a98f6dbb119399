/** The search for a run that satisfies a formula, against trying all short runs of random graphs. */
import { expect, test } from "vitest";
import type { StateGraph } from "../../../src/spec/model/formulas.ts";
import { runSatisfying } from "../../../src/tla/temporal/fair-cycle.ts";
import {
  type AtomicProposition,
  always,
  and,
  eventually,
  holds,
  type LtlFormula,
  not,
  or,
} from "../../../src/tla/temporal/formula.ts";
import { labellingOf } from "../../../src/tla/temporal/labelling.ts";

const STATES = 4;
const LENGTH_MAX = 7;

type Random = (below: number) => number;

function seeded(seed: number): Random {
  let state = Math.imul(seed, 0x9e3779b1) | 1;
  return (below) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 4) % below;
  };
}

/** The states of a run, whose last one leads to that at `loopTo`. */
interface Run {
  readonly states: readonly number[];
  readonly loopTo: number;
}

/** A formula, and its meaning at each position of a run, which owes nothing to the code under test. */
type Written = readonly [LtlFormula, (run: Run) => boolean[]];

function atomOf(random: Random, isStep: boolean): Written {
  const bits = random(2 ** 16);
  const isTrue = (from: number, to: number): boolean =>
    isStep ? from !== to && ((bits >> (from * STATES + to)) & 1) === 1 : ((bits >> from) & 1) === 1;
  return [
    holds({ isStep, test: isTrue as unknown as AtomicProposition["test"] }),
    ({ states, loopTo }) => states.map((state, at) => isTrue(state, states[at + 1] ?? states[loopTo]!)),
  ];
}

const negation = ([formula, meaning]: Written): Written => [
  not(formula),
  (run) => meaning(run).map((is) => !is),
];

const later = ([formula, meaning]: Written, isAlways: boolean): Written => [
  isAlways ? always(formula) : eventually(formula),
  (run) => meaning(run).map((_, at, all) => all.includes(!isAlways, Math.min(at, run.loopTo)) !== isAlways),
];

function joined([one, first]: Written, [other, second]: Written, isAnd: boolean): Written {
  const meaning = (run: Run): boolean[] => {
    const right = second(run);
    return first(run).map((left, at) => (isAnd ? left && right[at]! : left || right[at]!));
  };
  return [isAnd ? and([one, other]) : or([one, other]), meaning];
}

function formulaOf(random: Random, depth: number, isLimit: boolean): Written {
  if (depth === 0) {
    const once = later(atomOf(random, random(2) === 0), false);
    const leaf = [later(once, true), once, atomOf(random, false)][isLimit ? 0 : random(3)]!;
    return random(2) === 0 ? leaf : negation(leaf);
  }
  const inner = (): Written => formulaOf(random, depth - 1, isLimit);
  const kind = random(isLimit ? 3 : 6);
  return kind < 3
    ? joined(inner(), inner(), kind > 0)
    : kind === 3
      ? negation(inner())
      : later(inner(), kind === 4);
}

function graphOf(successors: readonly number[][]): StateGraph {
  const steps = successors.map((others, state) => [state, ...others]);
  return {
    initial: [0],
    first: Int32Array.from({ length: STATES + 1 }, (_, state) => steps.slice(0, state).flat().length),
    made: Int32Array.from(steps.flat()),
    by: Int32Array.from(steps.flatMap((all) => all.map((_, at) => (at === 0 ? -1 : 0)))),
    standsFor: Int32Array.from(steps.keys()),
    instances: [],
    partAt: (state) => state,
    heed: () => {},
    ask: (isTrue, before, after, onRead) => {
      onRead?.(0, 0);
      onRead?.(0, 1);
      return isTrue(before as never, after as never);
    },
  };
}

function* runsOf(successors: readonly number[][], states = [0]): Generator<Run> {
  const next = successors[states.at(-1)!]!;
  for (const [loopTo, state] of states.entries())
    if (loopTo === states.length - 1 || next.includes(state)) yield { states, loopTo };
  if (states.length < LENGTH_MAX) for (const state of next) yield* runsOf(successors, [...states, state]);
}

test("a found lasso satisfies the formula, and if none is found, no short lasso does", () => {
  const seen = { none: 0, stutters: 0, loops: 0 };
  for (let seed = 1; seed <= 1000; seed++) {
    const random = seeded(seed);
    const all = [...Array(STATES).keys()];
    const successors = all.map((from) => all.filter((to) => to !== from && random(5) < 3));
    const [formula, meaning] = joined(
      formulaOf(random, random(4), true),
      formulaOf(random, random(5), false),
      true,
    );
    const graph = graphOf(successors);
    const lasso = runSatisfying(formula, graph, labellingOf(graph));
    if (lasso === null) {
      expect(
        [...runsOf(successors)].find((run) => meaning(run)[0]),
        `seed ${seed}`,
      ).toBeUndefined();
      seen.none++;
      continue;
    }
    const { start, steps, loopTo } = lasso;
    const states = [start, ...steps.map((step) => graph.made[step]!)];
    expect(
      states.every((state, at) => (at === 0 ? state === 0 : successors[states[at - 1]!]!.includes(state))),
    ).toBe(true);
    if (loopTo < steps.length) expect(states.pop()).toBe(states[loopTo]);
    expect(meaning({ states, loopTo })[0], `seed ${seed}`).toBe(true);
    seen[loopTo < steps.length ? "loops" : "stutters"]++;
  }
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(75);
});
