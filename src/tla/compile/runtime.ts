/** All that generated code may call, by the names that it uses. */
import { fail, NoValue, type Place } from "../errors.ts";
import type { Host } from "../library/native.ts";
import type { Variable } from "../terms/term.ts";
import {
  apply,
  DefinedFunction,
  domain,
  except,
  functionOn,
  itemsOf,
  outside,
  positionOf,
} from "../values/functions.ts";
import { equals, expected, force, LazySet, type Result, truth } from "../values/lazy.ts";
import { setOf } from "../values/order.ts";
import { difference, filter, intersection, isIn, isSubset, members, union, unionOf } from "../values/sets.ts";
import { functionsFrom, PowerSet, Product, STRINGS } from "../values/spaces.ts";
import { brief } from "../values/text.ts";
import { hasSymmetric, Mapping, type Value } from "../values/value.ts";
import { type Frame, KEPT, Thunk } from "./frame.ts";

/** Goes on with a state that is being built. Returns true to end the search for further states. */
export type Continuation = () => boolean | undefined;

/** Returns what `run` does, or `otherwise` if an expression has no value. */
export function attempt<T>(run: () => T, otherwise: T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof NoValue) return otherwise;
    throw error;
  }
}

function at(place: Place, run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    if (error instanceof NoValue) error.at ??= place;
    throw error;
  }
}

/** `host` is null without symmetry. */
function choose(set: Result, test: (member: Value) => boolean, host: Host | null): Value {
  const all = members(set);
  const first = all.findIndex(test);
  if (first < 0) fail(`CHOOSE finds no member of ${brief(force(set))} that satisfies its condition`);
  if (host !== null && all.some(hasSymmetric))
    host.readsOrder(all.filter((one, n) => n === first || (n > first && attempt(() => test(one), true))));
  return all[first]!;
}

function unpack(tuple: Value, length: number): readonly Value[] {
  return itemsOf(tuple).length === length ? itemsOf(tuple) : expected(`a tuple of length ${length}`, tuple);
}

function sift(set: Result, mayMatter: (known: Mapping) => boolean): Result {
  return set instanceof LazySet ? set.sifted((known) => attempt(() => mayMatter(known), true)) : set;
}

function inDomain(key: Value, set: Result): Value {
  return isIn(key, set) ? key : outside(key, null);
}

/** Takes a `\A` in an action as a conjunction, in TLC's order: the first row, then the others from the last one on. */
function forAll(
  rows: readonly Value[][],
  body: (row: Value[], then: Continuation) => boolean | undefined,
  then: Continuation,
): boolean | undefined {
  const from = (n: number): boolean | undefined =>
    n === rows.length ? then() : body(rows.at(-n)!, () => from(n + 1));
  return from(0);
}

/** Returns a copy of a state whose next one is for ENABLED to assign. */
function trial(state: Frame, variables: readonly Variable[], own: readonly Variable[]): Frame {
  const copy = state.copy(variables);
  copy.open(-1).own = own;
  return copy;
}

export const RUNTIME = {
  ...{ Thunk, KEPT, Mapping, PowerSet, Product, DefinedFunction, STRINGS },
  ...{ fail, at, force, truth, equals, choose, unpack, sift, inDomain, forAll, trial },
  ...{ members, setOf, isIn, isSubset, union, unionOf, intersection, difference, filter, functionsFrom },
  ...{ apply, domain, except, functionOn, positionOf },
};
