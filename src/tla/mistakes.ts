/** Finds likely mistakes in a spec and its configuration that show before the search. */
import type { Remark } from "../spec/dialect.ts";
import { pluscalRemark } from "./pluscal.ts";
import type { Program } from "./program.ts";
import type { SourceText } from "./sources.ts";
import { LEVEL, levelOf } from "./terms/level.ts";

export function mistakesIn(program: Program, modules: readonly SourceText[]): Remark[] {
  const { invariants, properties, conflicts } = program;
  const constant = [...invariants, ...properties]
    .filter(({ term }) => levelOf(term) === LEVEL.constant)
    .map(({ name, place }) => ({
      name,
      location: place,
      message: `${name} mentions no variable, so it says nothing about any state; use ASSUME for a fact about constants`,
    }));
  const initial = properties
    .filter(({ term }) => levelOf(term) === LEVEL.state)
    .map(({ name, place }) => ({
      name,
      location: place,
      message: `PROPERTY ${name} is a state predicate, so it is checked in the initial states only; list it under INVARIANT to check it in every state`,
    }));
  const twice = conflicts.map(({ name, place }) => ({
    name,
    location: place,
    message: `${name} is defined twice, and this definition is ignored; rename one of them`,
  }));
  return [...modules.flatMap((module) => pluscalRemark(module) ?? []), ...twice, ...constant, ...initial];
}
