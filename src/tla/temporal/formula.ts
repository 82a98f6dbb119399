/**
 * Temporal formulas in negation normal form. A formula is evaluated on a sequence of steps. An atom is a predicate on
 * the first step or on the first state. A step atom has the form <<A>>_v, so it is false for a stuttering step.
 */
import type { StateGraph, StepTest } from "../../spec/model/formulas.ts";

export interface AtomicProposition {
  readonly isStep: boolean;
  readonly test: StepTest;
  /** Set for <<A>>_v and ENABLED <<A>>_v if A is a disjunction of Next's actions. Graph edges then decide the atom. */
  readonly shortcut?: Shortcut;
}

export interface Shortcut {
  readonly isOfAction: (instance: StateGraph["instances"][number]) => boolean;
  /** How to detect a change of the subscript v: its slots if v is a tuple of variables, else an atom for v' # v. */
  readonly changes: readonly number[] | AtomicProposition;
}

export type LtlFormula =
  | { readonly op: "atom"; readonly atom: AtomicProposition; readonly is: boolean }
  | { readonly op: "and"; readonly of: readonly LtlFormula[] }
  | { readonly op: "or"; readonly of: readonly LtlFormula[] }
  | { readonly op: "always"; readonly body: LtlFormula }
  | { readonly op: "eventually"; readonly body: LtlFormula };

export interface Fairness {
  readonly name: string;
  readonly strength: "weak" | "strong";
  readonly enabled: AtomicProposition;
  readonly taken: AtomicProposition;
}

export function holds(atom: AtomicProposition): LtlFormula {
  return { op: "atom", atom, is: true };
}

export function and(all: readonly LtlFormula[]): LtlFormula {
  return junction("and", all);
}

export function or(all: readonly LtlFormula[]): LtlFormula {
  return junction("or", all);
}

function junction(op: "and" | "or", all: readonly LtlFormula[]): LtlFormula {
  const of = all.flatMap((one) => (one.op === op ? one.of : [one]));
  return of.length === 1 ? of[0] : { op, of };
}

export function always(body: LtlFormula): LtlFormula {
  if (body.op === "always" || isLimit(body)) return body;
  return body.op === "and" && !isNow(body) ? and(body.of.map(always)) : { op: "always", body };
}

export function eventually(body: LtlFormula): LtlFormula {
  if (body.op === "eventually" || isLimit(body)) return body;
  return body.op === "or" && !isNow(body) ? or(body.of.map(eventually)) : { op: "eventually", body };
}

export function not(formula: LtlFormula): LtlFormula {
  switch (formula.op) {
    case "atom":
      return { ...formula, is: !formula.is };
    case "and":
      return or(formula.of.map(not));
    case "or":
      return and(formula.of.map(not));
    case "always":
      return eventually(not(formula.body));
    case "eventually":
      return always(not(formula.body));
  }
}

export function fair({ strength, enabled, taken }: Fairness): LtlFormula {
  const disabled = not(holds(enabled));
  return strength === "weak"
    ? always(eventually(or([disabled, holds(taken)])))
    : or([always(eventually(holds(taken))), eventually(always(disabled))]);
}

/** Whether a formula has no temporal operators, so that the first step decides it. */
export function isNow(formula: LtlFormula): boolean {
  return "of" in formula ? formula.of.every(isNow) : formula.op === "atom";
}

/** Whether a formula is built from []<>p and <>[]p, so that only the steps that occur infinitely often matter. */
export function isLimit(formula: LtlFormula): boolean {
  if ("of" in formula) return formula.of.every(isLimit);
  return (
    "body" in formula && "body" in formula.body && formula.op !== formula.body.op && isNow(formula.body.body)
  );
}

export function coreOf(formula: LtlFormula): LtlFormula {
  return "body" in formula ? coreOf(formula.body) : formula;
}

/** Returns the truth of a formula at each position of a lasso, whose last position is followed by `loopTo`. */
export function truthAlong(
  formula: LtlFormula,
  length: number,
  loopTo: number,
  isTrue: (atom: AtomicProposition, at: number) => boolean,
): (at: number) => boolean {
  if (formula.op === "atom") return (at) => isTrue(formula.atom, at) === formula.is;
  if ("of" in formula) {
    const all = formula.of.map((one) => truthAlong(one, length, loopTo, isTrue));
    return formula.op === "and" ? (at) => all.every((one) => one(at)) : (at) => all.some((one) => one(at));
  }
  const body = truthAlong(formula.body, length, loopTo, isTrue);
  const sought = formula.op === "eventually";
  // Scan backwards, lazily, for the last position at which the body has the value `sought`.
  let last = length - 1;
  let isFound = false;
  return (at) => {
    const from = Math.min(at, loopTo);
    while (!isFound && last >= from) {
      isFound = body(last) === sought;
      if (!isFound) last--;
    }
    return last >= from === sought;
  };
}
