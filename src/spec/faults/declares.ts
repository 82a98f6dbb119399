/** The methods by which a fault declares its variables and actions. A name that the spec already uses gets a suffix. */

import type { OneOfEach, Ranges } from "../model/ranges.ts";
import type { Outcome, State } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type { Cell, PerNode } from "../state/variables.ts";
import type { Id, IdSet } from "../values/ids.ts";
import type { FaultKind } from "./kinds.ts";

export interface DeclaringMethods {
  cell<T>(name: string, initial: T): Cell<T>;
  /** Declares a variable with a value for each node. No restart changes it. */
  perNode<T>(name: string, owners: IdSet, initial: T): PerNode<Id, T>;
  /** Declares a variable with the owners and the initial values of `variable`. */
  copyOf(variable: StateVariable, name: string): StateVariable;
  /** Declares an action and returns its name, which has a suffix if the spec already uses `name`. */
  action<R extends Ranges>(
    name: string,
    ranges: R,
    run: (state: State, bound: OneOfEach<R>) => Outcome,
    options?: { readonly meaning?: string; readonly fault?: FaultKind },
  ): string;
  /** Makes an action weakly fair, if the spec declares fairness and does not name this action itself. */
  fair(action: string): void;
  /** Changes the initial states, after the spec's own calls of `m.initial()`. */
  initial(make: (state: State) => State): void;
}
