/** Finds what the formulas of a program need of the run. */
import type { OfRun } from "../../spec/model/ordered.ts";
import type { Effect } from "../library/native.ts";
import type { Named, Program } from "../program.ts";
import { factsOf } from "../terms/level.ts";
import { childrenOf, type Term, termsIn } from "../terms/term.ts";

type Use = OfRun["order"];

/** Returns the first use of an operator with one of these effects. `isRepeated`: not within a constant, which is computed once. */
export function useOf(
  formulas: readonly (Term | Named | null)[],
  effects: readonly Effect[],
  isRepeated = false,
): Use {
  const roots = formulas.flatMap((one) => (one === null ? [] : "term" in one ? one.term : one));
  const terms = new Set(isRepeated ? roots : termsIn(...roots));
  for (const term of terms) {
    if (isRepeated && !factsOf(term).hasEffect) continue;
    const body = term.kind === "call" ? term.definition.body : term;
    if (body.kind === "native" && body.native.effects?.some((one) => effects.includes(one)))
      return { name: body.native.name, location: term.place };
    for (const inner of [body, ...childrenOf(term)]) terms.add(inner);
  }
  return null;
}

/** Returns the formulas that are evaluated for states and steps. */
export function searchedIn(program: Program): (Term | Named | null)[] {
  const { init, next, temporal, invariants, constraints, actionConstraints, properties, view } = program;
  return [init, next, ...temporal, ...invariants, ...constraints, ...actionConstraints, ...properties, view];
}

/** Returns the first construct that needs the ordered search. */
export function orderIn(program: Program, hasLiveness: boolean): Use {
  const { invariants, properties, view, periodic, possible, postconditions, assumptions } = program;
  const searched = searchedIn(program);
  const all = [...searched, ...postconditions];
  if (program.next === null) return null;
  if (periodic !== null) return { name: "_PERIODIC", location: periodic.place };
  if (possible.length > 0) return { name: "_POSSIBLE", location: possible[0].place };
  return (
    useOf(searched, ["count"]) ??
    useOf([...all, ...assumptions], ["ordered"]) ??
    (useOf(searched, ["set"]) && useOf(all, ["get"])) ??
    // The engine checks a known state again when it has a new level, and its lassos are no shortest paths.
    useOf(hasLiveness ? searched : [...invariants, ...properties, view], ["level"])
  );
}
