/** Finds the actions in a next-state relation, as TLC does. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { NO_STATE } from "../compile/frame.ts";
import { attempt } from "../errors.ts";
import type { Program } from "../program.ts";
import { distinct } from "../split/shape.ts";
import { factsOf, isDrawnOnce, isRecursive, LEVEL, levelOf } from "../terms/level.ts";
import { expand } from "../terms/substitute.ts";
import { isOperation, type Local, type QuantifierBound, type Term } from "../terms/term.ts";
import { itemsOf } from "../values/functions.ts";
import { members } from "../values/sets.ts";
import { type TlaValue, tupleOf } from "../values/value.ts";

/** Bound names, and the combinations of values that they take. */
export interface Table {
  readonly locals: readonly Local[];
  readonly rows: readonly (readonly TlaValue[])[];
}

export const ONE_ROW: Table = { locals: [], rows: [[]] };

/**
 * An action as TLC finds it in Next: through disjunctions, definitions, and `\E` over constant sets. `locals` are the
 * free locals of `term`. The action is disabled for any combination of their values that is not in `rows`.
 */
export interface TlaAction extends Table {
  /** The name in the Model: the definition's name, with a number if the definition gives several actions. */
  readonly name: string;
  readonly definitionName: string;
  readonly place: SourceLocation;
  /** The names that `locals` have in the Model. Omits the hidden parameter that selects a piece. */
  readonly parameters: readonly string[];
  readonly term: Term;
  /** The terms that lead from Next down to `term`, both included: calls, disjunctions and quantifiers. */
  readonly path: readonly Term[];
}

/** Limits the instances of an action. The engine creates one for every combination of parameter values. */
const INSTANCES_MAX = 1024;

export function splitActions(program: Program, next: Term): TlaAction[] {
  const actions: TlaAction[] = [];
  const visit = (term: Term, table: Table, above: readonly Term[]): void => {
    const path = [...above, term];
    const inner = opened(term);
    if (inner !== null) return visit(inner, table, path);
    if (isOperation(term, "or")) {
      for (const arg of term.args) visit(arg, table, path);
      return;
    }
    if (term.kind === "binder" && term.binder === "\\E") {
      const wider = extended(program, table, term.bounds, INSTANCES_MAX);
      if (wider !== null) return visit(term.body, wider, path);
    }
    const { name, place } = namer(path) ?? { name: "Next", place: term.place };
    const count = actions.filter(({ definitionName }) => definitionName === name).length;
    const parameters = table.locals.map((local, at, locals) => {
      const isTaken =
        local.name in Object.prototype || locals.slice(0, at).some((other) => other.name === local.name);
      return isTaken ? `${local.name} #${at + 1}` : local.name;
    });
    const numbered = count === 0 ? name : `${name} #${count + 1}`;
    actions.push({ ...table, name: numbered, definitionName: name, place, parameters, term, path });
  };
  visit(next, ONE_ROW, []);
  return actions;
}

/** Returns the definition to name an action after: the first call with a non-constant argument, else the last call. */
function namer(path: readonly Term[]): Pick<TlaAction, "name" | "place"> | undefined {
  const calls = path.filter((term) => term.kind === "call");
  return (calls.find(({ args }) => args.some((arg) => levelOf(arg) > LEVEL.constant)) ?? calls.at(-1))
    ?.definition;
}

/** Expands a call, a LET or a defined name by one level, or returns null. A LET's names stay free in the result. */
export function opened(term: Term): Term | null {
  if (term.kind === "let") return term.body;
  if (term.kind === "local") return term.local.meaning;
  if (term.kind !== "call" || term.definition.body.kind === "native") return null;
  return isRecursive(term.definition) || isDrawnOnce(term.definition) ? null : expand(term);
}

/** Adds a column for each name in `bounds`. Returns null if a set is not constant, or gives no rows or too many. */
export function extended(
  program: Program,
  table: Table,
  bounds: readonly QuantifierBound[],
  countMax: number,
): Table | null {
  let { locals, rows } = table;
  for (const bound of bounds) {
    if (bound.set === null || levelOf(bound.set) > LEVEL.constant || factsOf(bound.set).draws) return null;
    const setFor = program.compiler.value(bound.set, locals);
    const wider: TlaValue[][] = [];
    const add = (row: readonly TlaValue[]): boolean =>
      members(setFor(NO_STATE, row)).every(
        (one) => wider.push([...row, ...(bound.isTuple ? itemsOf(one) : [one])]) <= countMax,
      );
    if (!attempt(() => rows.every(add), false)) return null;
    locals = [...locals, ...bound.locals];
    rows = wider;
    // Under SYMMETRY, permuting the model values in a row must give another row, because the engine relies on that.
    if (program.symmetry?.preservesAll(rows.map(tupleOf)) === false) return null;
    if (rows.length === 0 || rows.some(({ length }) => length !== locals.length)) return null;
  }
  return columnsOf({ locals, rows }).reduce((count, { length }) => count * length, 1) > countMax
    ? null
    : { locals, rows };
}

export function columnsOf({ locals, rows }: Table): TlaValue[][] {
  return locals.map((_, at) => distinct(rows.map((row) => row[at])));
}
