/** The types of a refinement map. This module has no run-time imports, because every spec loads it. */
import type { Spec } from "../../spec/define-spec.ts";
import type { ParameterValues } from "../../spec/parameters.ts";
import type { StateView } from "../../spec/state/state.ts";
import type { Budget, Cell, History, PerNode, PerPair } from "../../spec/state/variables.ts";
import type { IdSet } from "../../spec/values/ids.ts";

type ByName<T> = { readonly [name: string]: T };

type ParametersOf<S> = S extends Spec<infer P, unknown> ? ParameterValues<P> : ByName<never>;

/** The variables that the `model` function of a spec returns. */
type VariablesOf<S> = S extends Spec<infer _P, infer Variables extends object> ? Variables : ByName<never>;

/** The map's value for a variable. The owners are ids of the concrete spec, so the abstract spec gives them no type. */
type Mapped<V> =
  V extends PerNode<infer _Owner, infer T>
    ? (owner: never) => T
    : V extends PerPair<infer _First, infer _Second, infer T>
      ? (first: never, second: never) => T
      : V extends Cell<infer T>
        ? T
        : V extends Budget
          ? number
          : unknown;

type AbstractState<S> =
  S extends Spec<infer _P, infer V extends object>
    ? {
        readonly [Name in keyof V as V[Name] extends History<infer _T, infer _E> ? never : Name]: Mapped<
          V[Name]
        >;
      }
    : ByName<unknown>;

/** Says which state of the abstract spec each state of the concrete spec stands for. */
export interface RefinementMap<Concrete, Abstract, Variables = VariablesOf<Concrete>> {
  /** Returns parameter values for the abstract spec, given those of the concrete spec. The others keep their defaults. */
  readonly parameters?: (p: ParametersOf<Concrete>) => Partial<ParametersOf<Abstract>>;
  /** For an abstract id set, the concrete id set that it stands for, if their names differ: `{ replica: "node" }`. */
  readonly ids?: ByName<string>;
  /**
   * Returns the value of each abstract variable, except histories, for a concrete state. A variable with owners needs
   * a function of them. The other arguments are the concrete spec's variables, id sets and parameters, by name.
   */
  readonly state: (
    s: StateView,
    variables: Variables,
    ids: ByName<IdSet>,
    p: ParametersOf<Concrete>,
  ) => AbstractState<Abstract>;
}

/** The value that `defineRefinement` returns. */
export class Refinement {
  readonly definition: unknown;
  /** Holds the stack of the `defineRefinement` call, so that reports can name its line. */
  readonly made = new Error("defineRefinement");

  constructor(definition: unknown) {
    this.definition = definition;
  }
}

/**
 * Defines the map for `--refines`, to be used as the file's default export. `Concrete` and `Abstract` are the types of
 * the two specs. Give `Variables` if the concrete spec's `model` function does not return its variables.
 */
export function defineRefinement<Concrete = Spec, Abstract = Spec, Variables = VariablesOf<Concrete>>(
  map: RefinementMap<NoInfer<Concrete>, NoInfer<Abstract>, NoInfer<Variables>>,
): Refinement {
  return new Refinement(map);
}
