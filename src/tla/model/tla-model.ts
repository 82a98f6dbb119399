/** The interface of a TLA+ specification that is declared in a Model. Temporal properties, VIEW and traces use it. */
import type { Model } from "../../spec/model/model.ts";
import type { OfRun } from "../../spec/model/ordered.ts";
import type { StateView } from "../../spec/state/state.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Place } from "../errors.ts";
import type { Program } from "../program.ts";
import type { Local, Term, Variable } from "../terms/term.ts";
import type { Value } from "../values/value.ts";
import type { SlipTable } from "./slips.ts";

/** The hidden parameter that selects a piece of a divided action or invariant. It means nothing to a user. */
export const PIECE = "#piece";

/** An action as TLC finds it in Next: through disjunctions, definitions, and `\E` over constant sets. */
export interface TlaAction {
  /** The name in the Model: the definition's name, with a number if the definition gives several actions. */
  readonly name: string;
  readonly definitionName: string;
  readonly place: Place;
  /** The free locals of `term`, with their names in the Model. Omits the hidden parameter PIECE. */
  readonly parameters: readonly { readonly name: string; readonly local: Local }[];
  /** The valid combinations of parameter values. The action is disabled for any other combination. */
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
  /** These three compile a term that has no free locals. */
  stateFunction(term: Term): (state: StateView) => Value;
  statePredicate(term: Term): (state: StateView) => boolean;
  stepPredicate(term: Term): (before: StateView, after: StateView) => boolean;
  invariant(name: string, term: Term, place: Place): void;
  /** Encodes a value in the form that the engine uses for parts and parameter ranges. */
  toStored(value: Value): unknown;
  fromStored(stored: unknown): Value;
  /** Returns the values of all variables in a state, by their index. */
  join(partAt: (slot: number) => unknown): Value[];
  /**
   * Returns the engine's state variables that store a TLA+ variable. The result may include storage that other TLA+
   * variables share, unless `variable` is listed in `DeclareOptions.apart`.
   */
  kindsOf(variable: Variable): readonly StateVariable[];
  /** Returns the variable and the keys that a slot belongs to, or null if the slot belongs to no single variable. */
  pathAt(slot: number): { readonly variable: Variable; readonly keys: readonly Value[] } | null;
}
