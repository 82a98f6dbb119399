/**
 * Implements VIEW. Among states with equal views, TLC explores only the first that it finds. That is sound if the view
 * hides only variables on which nothing else depends. This file checks that condition on the spec's text.
 */
import type { TlaView } from "../../spec/model/front-end.ts";
import type { TlaModel } from "../model/tla-model.ts";
import type { Program } from "../program.ts";
import { useOf } from "../terms/effects.ts";
import { fieldsOf } from "../terms/forms.ts";
import { factsOf } from "../terms/level.ts";
import { flattened, unfolded } from "../terms/substitute.ts";
import { childrenOf, isOperation, type Term, type TermOf, termsIn, type Variable } from "../terms/term.ts";
import { codeOf } from "../values/code.ts";
import { variablesOf } from "./closed.ts";

/** Returns the variables that the VIEW omits. Returns null if there is no VIEW, or it is not a tuple of variables. */
export function hiddenVariables({ view, variables }: Program): Variable[] | null {
  const shown = view && variablesOf(view.term);
  return shown && variables.filter((variable) => !shown.includes(variable));
}

/** Returns the spec's view. Returns null if there is none, or if it cannot change which states are distinct. */
export function viewOf(tla: TlaModel): TlaView | null {
  const { view, invariants, properties, postconditions } = tla.program;
  const hidden = hiddenVariables(tla.program);
  if (view === null || hidden?.length === 0) return null;
  // A VIEW that lists every variable merges no states. It still matters if it has an item such as TLCGet("level").
  const shown = flattened(view.term, "tuple").flatMap((item) => variablesOf(item) ?? []);
  const showsAll = tla.program.variables.every((variable) => shown.includes(variable));
  if (showsAll && !factsOf(view.term).hasEffect) return null;
  return {
    name: view.name,
    location: view.place,
    doubt: showsAll ? null : hidden === null ? "the VIEW is not a variable tuple" : doubtAbout(tla, hidden),
    isCounted: useOf([...invariants, ...properties, ...postconditions], ["count"]) !== null,
    hidden: hidden && tla.slotsOf(hidden, false),
    shared: hidden === null ? undefined : tla.fallbacksWithout(hidden),
    items: itemsOf(view.term).map((item) => {
      const valueIn = tla.stateFunction(item);
      const { hasEffect, draws } = factsOf(item);
      return {
        slots: hasEffect || draws ? null : tla.slotsOf(mentioned(item, tla.program.variables), true),
        textIn: (state) => codeOf(valueIn(state)),
      };
    }),
  };
}

/** Divides a VIEW that is a tuple or a record into its items. Each reads fewer variables, and is cached separately. */
function itemsOf(written: Term): readonly Term[] {
  const term = unfolded(written);
  if (factsOf(term).hasEffect || factsOf(term).draws) return [written];
  if (isOperation(term, "record")) return fieldsOf(term).flatMap(([, field]) => itemsOf(field));
  return isOperation(term, "tuple") ? term.args.flatMap(itemsOf) : [written];
}

function doubtAbout({ program, actions }: TlaModel, hidden: readonly Variable[]): string | null {
  const { invariants, constraints, actionConstraints, properties, temporal } = program;
  const doubt = (reader: string, { name }: Variable): string =>
    `${reader} depends on ${name}, which the VIEW omits`;
  for (const { definitionName, term } of actions) {
    const reads: Variable[] = [];
    assignedBy(term, hidden, reads);
    if (reads[0] !== undefined) return doubt(definitionName, reads[0]);
  }
  const fairness = properties.length === 0 ? [] : temporal.map((term) => ({ name: "fairness", term }));
  for (const { name, term } of [
    ...invariants,
    ...constraints,
    ...actionConstraints,
    ...properties,
    ...fairness,
  ]) {
    const [read] = mentioned(term, hidden);
    if (read !== undefined) return doubt(name, read);
  }
  return null;
}

function mentioned(term: Term, hidden: readonly Variable[]): Variable[] {
  return termsIn(term).flatMap((one) =>
    one.kind === "variable" && hidden.includes(one.variable) ? [one.variable] : [],
  );
}

/** Returns the hidden variables that an action may assign. Adds every other use of a hidden variable to `reads`. */
function assignedBy(action: Term, hidden: readonly Variable[], reads: Variable[]): Variable[] {
  const read = (term: Term): Variable[] => {
    reads.push(...mentioned(term, hidden));
    return [];
  };
  const within = (term: Term): Variable[] => assignedBy(term, hidden, reads);
  if (mentioned(action, hidden).length === 0) return [];
  const term = unfolded(action);
  if (term.kind === "binder" && term.binder === "\\E")
    return childrenOf(term).flatMap((child) => (child === term.body ? within(child) : read(child)));
  if (term.kind !== "operator") return read(term);
  const { operator, args } = term;
  switch (operator) {
    case "and": {
      const assigned = args.flatMap((one) => [...new Set(within(one))]);
      // If two conjuncts both assign a variable, the second one really compares it, which counts as a read.
      reads.push(...assigned.filter((variable, at) => assigned.indexOf(variable) !== at));
      return assigned;
    }
    case "or":
      return args.flatMap(within);
    case "if":
    case "case":
      return args.flatMap((one, at) => (at % 2 === 0 && at < args.length - 1 ? read(one) : within(one)));
    case "UNCHANGED":
      return variablesOf(args[0])?.filter((variable) => hidden.includes(variable)) ?? read(term);
    case "=":
    case "\\in": {
      const target = primedIn(term);
      if (target === null || !hidden.includes(target)) return read(term);
      const asserts = termsIn(args[1]).some(
        (one) => one.kind === "native" && one.native.name.startsWith("Assert"),
      );
      // The right side counts as a read if it can disable the action (`\in` an empty set) or fail an Assert.
      if (operator === "\\in" || asserts) read(args[1]);
      return [target];
    }
    default:
      return read(term);
  }
}

/** Returns the x of x' = e or x' \in S; else null. */
function primedIn({ args }: TermOf<"operator">): Variable | null {
  const left = unfolded(args[0]);
  const inner = isOperation(left, "'") ? unfolded(left.args[0]) : null;
  return inner?.kind === "variable" ? inner.variable : null;
}
