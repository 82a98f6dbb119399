/** Finds the operators with effects, such as TLCGet and Print, in formulas. */

import type { OfRun } from "../../spec/model/ordered.ts";
import type { Native, OperatorEffect } from "../library/native.ts";
import { factsOf } from "./level.ts";
import { childrenOf, type Term, termsIn } from "./term.ts";

export type OrderDependence = OfRun["order"];

const known = new WeakMap<Term, ReadonlySet<OperatorEffect>>();

/** Returns all effects in a formula. Loading asks for many kinds of effects, and a large spec is slow to traverse. */
function effectsIn(formula: Term): ReadonlySet<OperatorEffect> {
  return known.getOrInsertComputed(formula, () => {
    const natives = termsIn(formula).filter((term) => term.kind === "native");
    return new Set(natives.flatMap(({ native }) => native.effects ?? []));
  });
}

/**
 * Returns the first use of an operator that has one of `effects`, or null. With `isRepeated`, ignores uses inside
 * constants, which are computed only once, and in the arguments of `outside`.
 */
export function useOf(
  formulas: readonly (Term | { readonly term: Term } | null)[],
  effects: readonly OperatorEffect[],
  isRepeated = false,
  outside?: Native,
): OrderDependence {
  const roots = formulas.flatMap((one) => (one === null ? [] : "term" in one ? one.term : one));
  if (!roots.some((root) => effects.some((one) => effectsIn(root).has(one)))) return null;
  const terms = new Set(isRepeated ? roots : termsIn(...roots));
  for (const term of terms) {
    if (isRepeated && (!factsOf(term).hasEffect || (term.kind === "native" && term.native === outside)))
      continue;
    const body = term.kind === "call" ? term.definition.body : term;
    if (body.kind === "native" && body.native.effects?.some((one) => effects.includes(one)))
      return { name: body.native.name, location: term.place };
    for (const inner of [body, ...childrenOf(term)]) terms.add(inner);
  }
  return null;
}
