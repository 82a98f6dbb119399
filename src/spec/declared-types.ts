/** The types that follow from the variables which a spec's `model` function returns. Maps and tests use them. */
import type { Spec } from "./define-spec.ts";
import type { Network } from "./state/variables.ts";

/** The variables that the `model` function of the spec `S` returns. */
export type VariablesOf<S> = S extends Spec<infer _P, infer Variables> ? Variables : unknown;

type MessageIn<V> = V extends Network<infer M> ? M : never;

/** The messages of all networks of the spec `S`; unknown if it returns no variables. */
export type MessageOf<S> =
  VariablesOf<S> extends object ? MessageIn<VariablesOf<S>[keyof VariablesOf<S>]> : unknown;
