/** Finds likely mistakes in a spec and its configuration that are visible before the search. */
import type { FrontEndRemark } from "../spec/model/front-end.ts";
import { pluscalRemark } from "./pluscal.ts";
import type { Program } from "./program.ts";
import type { SourceText } from "./sources.ts";
import type { Name } from "./syntax/tree.ts";
import { LEVEL, levelOf } from "./terms/level.ts";
import { flattened } from "./terms/substitute.ts";
import { textOf } from "./values/text.ts";
import { FiniteSet } from "./values/value.ts";

export function mistakesIn(program: Program, modules: readonly SourceText[]): FrontEndRemark[] {
  const { invariants, properties } = program;
  const remarks = modules.flatMap((module) => pluscalRemark(module) ?? []);
  const warn = ({ name, place }: Name, message: string) => remarks.push({ name, location: place, message });
  for (const one of program.modules.conflicts.values())
    warn(one, `${one.name} is defined twice, and dscheck ignores this definition; rename one of the two`);
  for (const one of [...invariants, ...properties].filter(({ term }) => levelOf(term) === LEVEL.constant))
    warn(
      one,
      `${one.name} mentions no variable, so it says nothing about any state; use ASSUME for a fact about constants`,
    );
  for (const one of properties.filter(({ term }) => levelOf(term) === LEVEL.state))
    warn(
      one,
      `PROPERTY ${one.name} is a state predicate, so it is checked in the initial states only; list it under INVARIANT to check it in every state`,
    );
  return [...remarks, ...smallSymmetrySets(program)];
}

function smallSymmetrySets(program: Program): FrontEndRemark[] {
  if (program.permutations === null) return [];
  const { name, term } = program.permutations;
  if (program.drawsInSearch) {
    const message = `SYMMETRY ${name} is not applied, because the spec draws random values, and two symmetric states could get different draws. dscheck may therefore report more states than TLC`;
    return [{ name: "SYMMETRY", message, location: term.place, isOfSearch: true }];
  }
  return flattened(term, "\\cup").flatMap((operand) => {
    if (operand.kind !== "native" || operand.native.name !== "Permutations") return [];
    const set = program.constant(operand.args[0]);
    if (!(set instanceof FiniteSet) || set.members.length > 1) return [];
    const message = `SYMMETRY ${name} saves no states for the set ${textOf(set)}, because this set has fewer than two members`;
    return [{ name, message, location: term.place, isOfSearch: true }];
  });
}
