/** Finds the operators with effects, such as TLCGet and Print, in formulas. */
import type { OfRun } from "../../spec/model/ordered.ts";
import type { Effect, Native } from "../library/native.ts";
import { factsOf } from "./level.ts";
import { childrenOf, type Term, termsIn } from "./term.ts";

export type Use = OfRun["order"];

/**
 * Returns the first use of an operator that has one of `effects`, or null. With `isRepeated`, ignores uses inside
 * constants, which are computed only once, and in the arguments of `outside`.
 */
export function useOf(
  formulas: readonly (Term | { readonly term: Term } | null)[],
  effects: readonly Effect[],
  isRepeated = false,
  outside?: Native,
): Use {
  const roots = formulas.flatMap((one) => (one === null ? [] : "term" in one ? one.term : one));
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
