/** What a variable may start as, when that is not one value: as TLA+'s `x \in S` in an initial predicate. */
import { SpecError } from "../errors.ts";
import { Unordered } from "./unordered.ts";

export class AnyOf<T> {
  readonly values: readonly T[];

  constructor(values: readonly T[]) {
    this.values = values;
  }
}

/** Any of these values at the start: one initial state for each, and for each member that the variable belongs to. */
export function anyOf<T>(values: Iterable<T>): AnyOf<T> {
  const all = Unordered.itemsOf(values);
  if (all.length === 0) throw new SpecError("anyOf() is given no value; a variable starts as one");
  return new AnyOf(all);
}

/** The values that a variable may start with, at a member of its id set if it has one for each. */
export function startsOf(initial: unknown, owner: unknown): readonly unknown[] {
  const start = typeof initial === "function" ? (initial as (owner: unknown) => unknown)(owner) : initial;
  return start instanceof AnyOf ? start.values : [start];
}
