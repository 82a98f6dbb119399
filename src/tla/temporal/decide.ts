/**
 * Decides whether every fair behaviour of a graph satisfies a property. Each counterexample is verified before it is
 * returned, by evaluating the formulas directly and without memoized results.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import { UnsupportedError } from "../../spec/errors.ts";
import type { Decide, GraphLasso, StateGraph } from "../../spec/model/formulas.ts";
import { type Lasso, runSatisfying } from "./fair-cycle.ts";
import {
  type AtomicProposition,
  and,
  type Fairness,
  fair,
  type LtlFormula,
  not,
  truthAlong,
} from "./formula.ts";
import { type Labelling, labellingOf } from "./labelling.ts";
import { TooLarge } from "./tableau.ts";

/** The conjuncts of a specification besides Init and [][Next]_v. */
export interface TemporalAssumptions {
  readonly fairness: readonly Fairness[];
  readonly others: readonly LtlFormula[];
}

export interface TemporalClaim {
  readonly formula: LtlFormula;
  readonly place: SourceLocation;
  /** A sentence that names this conjunct of the property. Empty if the property has only one conjunct. */
  readonly message: string;
}

export function decider({ fairness, others }: TemporalAssumptions, claims: readonly TemporalClaim[]): Decide {
  const assumed = and([...fairness.map(fair), ...others]);
  return (graph) => {
    const labelling = labellingOf(graph);
    let best: GraphLasso | null = null;
    for (const { formula, place, message } of claims) {
      const lasso = search(and([assumed, not(formula)]), graph, labelling, place);
      if (lasso === null || (best !== null && best.loopTo <= lasso.loopTo)) continue;
      const steps = stepsOf(graph, lasso);
      const isTrue: IsTrue = ({ test }, at) => graph.ask(test, ...steps[at]);
      const satisfies = (one: LtlFormula): boolean => truthAlong(one, steps.length, lasso.loopTo, isTrue)(0);
      if (!satisfies(assumed) || satisfies(formula))
        throw new Error("bug in dscheck: a counterexample is unfair or does not violate the property");
      best = { ...lasso, message, fair: whyFair(fairness, lasso, isTrue) };
    }
    if (best !== null) return best;
    // "holds" is vacuous unless some fair behaviour exists. One must exist if all fair actions belong to Next and no
    // constraint blocks a step, because a behaviour can then take those actions in turn.
    const hasFairRun =
      others.length === 0 &&
      fairness.every(({ enabled }) => enabled.shortcut !== undefined) &&
      !graph.standsFor.includes(-1);
    return hasFairRun || search(assumed, graph, labelling, claims[0].place) !== null ? "holds" : "vacuous";
  };
}

function search(
  formula: LtlFormula,
  graph: StateGraph,
  labelling: Labelling,
  place: SourceLocation,
): Lasso | null {
  try {
    return runSatisfying(formula, graph, labelling);
  } catch (error) {
    if (!(error instanceof TooLarge)) throw error;
    throw new UnsupportedError(
      "this temporal formula expands to too many cases to be checked; quantify over a smaller set",
      place,
    );
  }
}

/** Returns the state before and the state after each step. A lasso without a loop ends with a stuttering step. */
function stepsOf(graph: StateGraph, { start, steps, loopTo }: Lasso): [number, number][] {
  const pairs: [number, number][] = [];
  let state = start;
  for (const step of steps) {
    pairs.push([state, graph.made[step]]);
    state = graph.standsFor[graph.made[step]];
  }
  if (loopTo === steps.length) pairs.push([state, state]);
  if (state !== pairs[loopTo][0]) throw new Error("bug in dscheck: a lasso does not close");
  return pairs;
}

type IsTrue = (atom: AtomicProposition, at: number) => boolean;

function whyFair(
  fairness: readonly Fairness[],
  { steps, loopTo }: Lasso,
  isTrue: IsTrue,
): GraphLasso["fair"] {
  if (loopTo === steps.length) return [];
  const loop = [...steps.keys()].slice(loopTo);
  return fairness.map(({ name, strength, enabled, taken }) => {
    const takenAt = loop.find((at) => isTrue(taken, at));
    if (takenAt !== undefined) return { name, strength, takenAt: takenAt + 1, impossibleAt: null };
    const disabled = loop.filter((at) => !isTrue(enabled, at));
    const never = disabled.length === loop.length ? { isNeverPossible: true as const } : {};
    return { name, strength, takenAt: null, impossibleAt: disabled[0], ...never };
  });
}
