/** A TLA+ specification as it is declared in a Model: what temporal properties, views and traces build on. */
import type { Model } from "../../spec/model/model.ts";
import type { OfRun } from "../../spec/model/ordered.ts";
import type { StateView } from "../../spec/state/state.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Place } from "../errors.ts";
import type { Program } from "../program.ts";
import type { Local, Term, Variable } from "../terms/term.ts";
import type { Value } from "../values/value.ts";
import type { SlipTable } from "./slips.ts";

/** The parameter by which an action or an invariant is divided for speed. It means nothing to a reader. */
export const PIECE = "#piece";

/** An action as TLC finds it in Next: through disjunctions, definitions, and `\E` over constant sets. */
export interface TlaAction {
  /** The name in the Model: that of the definition, with a number if several actions come from it. */
  readonly name: string;
  readonly definitionName: string;
  readonly place: Place;
  /** The free locals of `term`, by their names in the Model. The action may have PIECE as well. */
  readonly parameters: readonly { readonly name: string; readonly local: Local }[];
  /** The combinations of values that the parameters take. With any other one the action is disabled. */
  readonly rows: readonly (readonly Value[])[];
  readonly term: Term;
  /** The terms that lead from Next down to `term`, both included: calls, disjunctions and quantifiers. */
  readonly path: readonly Term[];
}

export interface TlaModel {
  readonly model: Model;
  readonly program: Program;
  readonly actions: readonly TlaAction[];
  readonly slips: SlipTable;
  readonly level: OfRun["level"];
  /** Compiles a term of one state. The function takes the values of `free` in the same order. */
  stateFunction(term: Term, free?: readonly Local[]): (state: StateView, values?: readonly Value[]) => Value;
  statePredicate(
    term: Term,
    free?: readonly Local[],
  ): (state: StateView, values?: readonly Value[]) => boolean;
  stepPredicate(
    term: Term,
    free?: readonly Local[],
  ): (before: StateView, after: StateView, values?: readonly Value[]) => boolean;
  /** Declares an invariant, divided by its conjuncts and `\A`. */
  invariant(name: string, term: Term, place: Place): void;
  /** Returns a value in the form that parts and the ranges of parameters have. */
  toStored(value: Value): unknown;
  fromStored(stored: unknown): Value;
  /** Returns the values of all variables in a state, by their index. */
  join(partAt: (slot: number) => unknown): Value[];
  /** Returns the part kinds that hold a variable. Variables share a kind only if both or neither are `apart`. */
  kindsOf(variable: Variable): readonly StateVariable[];
  /** Returns the variable and the keys within it that a location belongs to; null for a location of several. */
  pathAt(slot: number): { readonly variable: Variable; readonly keys: readonly Value[] } | null;
}
