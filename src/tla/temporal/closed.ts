/** Decomposes closed terms, which have no free names, such as the formulas of a configuration. */

import { wrong } from "../errors.ts";
import type { Program } from "../program.ts";
import { LEVEL, levelOf } from "../terms/level.ts";
import { flattened, substitute } from "../terms/substitute.ts";
import { type Local, literal, type Term, type TermOf, type Variable } from "../terms/term.ts";
import { textOf } from "../values/text.ts";
import { FiniteSet, Mapping, type TlaValue } from "../values/value.ts";

/** The body of a quantifier with values substituted for its bound names. */
export interface InstantiatedBody {
  readonly term: Term;
  /** The text of each binding, such as `i = n1`. */
  readonly given: readonly string[];
}

/** Expands a \A or \E into one case for each combination of values. Returns null unless its sets are constant. */
export function casesOf({ bounds, body }: TermOf<"binder">, program: Program): InstantiatedBody[] | null {
  let rows: (readonly [Local, TlaValue])[][] = [[]];
  for (const { locals, isTuple, set } of bounds) {
    if (set === null || levelOf(set) !== LEVEL.constant) return null;
    rows = rows.flatMap((row) => {
      const range = program.constant(withValues(set, row));
      if (!(range instanceof FiniteSet)) throw wrong(set.place, `expected a set, found ${textOf(range)}`);
      return range.members.map((member) => {
        const items = member instanceof Mapping && member.keys === null ? member.values : [];
        const values = isTuple ? items : [member];
        if (values.length !== locals.length)
          throw wrong(set.place, `expected a tuple of length ${locals.length}, found ${textOf(member)}`);
        return [...row, ...locals.map((local, at) => [local, values[at]] as const)];
      });
    });
  }
  return rows.map((row) => ({
    term: withValues(body, row),
    given: row.map(([{ name }, value]) => `${name} = ${textOf(value)}`),
  }));
}

export function withValues(term: Term, values: readonly (readonly [Local, TlaValue])[]): Term {
  return substitute(term, new Map(values.map(([local, value]) => [local, literal(value, term.place)])));
}

/** Returns the variables of a term that is a variable, or a tuple of such terms; else null. */
export function variablesOf(given: Term): Variable[] | null {
  const items = flattened(given, "tuple");
  return items.every((item) => item.kind === "variable") ? items.map(({ variable }) => variable) : null;
}
