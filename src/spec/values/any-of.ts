/** Several initial values for a variable, like `x \in S` in an initial predicate of TLA+. */
import { SpecError } from "../errors.ts";
import { Unordered } from "./unordered.ts";

export class AnyOf<T> {
  readonly values: readonly T[];

  constructor(values: readonly T[]) {
    this.values = values;
  }
}

/** Gives a variable several initial values. Each value, chosen separately for each owner, makes an initial state. */
export function anyOf<T>(values: Iterable<T>): AnyOf<T> {
  const all = Unordered.listOf(values, "values in anyOf()");
  if (all.length === 0) throw new SpecError("anyOf() requires at least one initial value");
  return new AnyOf(all);
}

/** Returns the possible initial values of a variable. `owner` is the node, if the variable has a value per node. */
export function startsOf(initial: unknown, owner: unknown): readonly unknown[] {
  const start = typeof initial === "function" ? (initial as (owner: unknown) => unknown)(owner) : initial;
  return start instanceof AnyOf ? start.values : [start];
}
