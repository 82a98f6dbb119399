/**
 * Refuses results that depend on an *open* order: an order that TLC uses but dscheck cannot reproduce. There are two
 * cases. TLC sorts computed strings by when its search first creates them, and it does not sort a kSubset.
 */

import { BeyondLimits } from "../errors.ts";
import type { LazyValue } from "./lazy.ts";
import { type AtomTable, COMPUTED } from "./names.ts";
import { areSame, compare, same } from "./order.ts";
import { asSet, members, UNSORTED } from "./sets.ts";
import { brief } from "./text.ts";
import { Atom, FiniteSet, keysOf, Mapping, type TlaValue, tupleOf } from "./value.ts";

type Pair = readonly [Atom, Atom];

/** Returns two strings that may decide the order of `a` and `b`, but whose own order in TLC is unknown. Else null. */
function openBetween(a: TlaValue, b: TlaValue): Pair | null {
  if (a instanceof Atom && b instanceof Atom)
    return ((a.rank === COMPUTED && b.rank === COMPUTED) || a.isUnplaced || b.isUnplaced) &&
      a.isModelValue === b.isModelValue
      ? [a, b]
      : null;
  if (a instanceof FiniteSet && b instanceof FiniteSet && a.members.length === b.members.length)
    return openWithin(a.members) ?? openWithin(b.members) ?? openAtDifference(a.members, b.members);
  if (!(a instanceof Mapping && b instanceof Mapping) || a.values.length !== b.values.length) return null;
  if (!areSame(a.keys, b.keys)) return openBetween(new FiniteSet(keysOf(a)), new FiniteSet(keysOf(b)));
  const differing = keysOf(a).filter((_, at) => !same(a.values[at], b.values[at]));
  return openWithin(differing) ?? openAtDifference(a.values, b.values);
}

function openAtDifference(some: readonly TlaValue[], others: readonly TlaValue[]): Pair | null {
  const at = some.findIndex((one, n) => !same(one, others[n]));
  return openBetween(some[at], others[at]);
}

function openWithin(sorted: readonly TlaValue[]): Pair | null {
  let pair: Pair | null = null;
  for (let at = 1; pair === null && at < sorted.length; at++) pair = openBetween(sorted[at - 1], sorted[at]);
  return pair;
}

function refuseOrder(construct: string, [a, b]: Pair): never {
  const unplaced = [a, b].find(({ isUnplaced }) => isUnplaced);
  const remedy = unplaced
    ? `TLC's parser uses strings like ${brief(unplaced)} internally, so dscheck cannot predict how TLC sorts them; use a different string`
    : "TLC sorts computed strings by the time at which it creates them, and dscheck cannot predict that time. Write both strings as literals somewhere in the module";
  throw new BeyondLimits(
    `${construct} is not supported here, because its result may depend on the order of ${brief(a)} and ${brief(b)}. ${remedy}`,
  );
}

function isKSubset(set: LazyValue): boolean {
  return UNSORTED.kinds.get(asSet(set)) === "kSubset";
}

/** Whether TLC lists `later` before `earlier` in a kSubset. There TLC compares subsets by their last elements first. */
function areExchanged(earlier: TlaValue, later: TlaValue): boolean {
  return compare(tupleOf(members(earlier).toReversed()), tupleOf(members(later).toReversed())) > 0;
}

function refuseKSubset(construct: string): never {
  throw new BeyondLimits(
    `${construct} is not supported here, because its result may depend on the order of the members of a kSubset. TLC does not sort a kSubset; to sort a set S, write {x : x \\in S}`,
  );
}

/** Refuses a set whose members TLC may list in a different order, unless `isHarmless()` returns true. */
export function expectOrder(
  construct: string,
  names: AtomTable,
  set: LazyValue,
  isHarmless = () => false,
): void {
  const all = members(set);
  const pair = names.hasOpenOrder ? openWithin(all) : null;
  const isOpen =
    pair !== null || (isKSubset(set) && all.some((one, at) => at > 0 && areExchanged(all[at - 1], one)));
  if (!isOpen || isHarmless()) return;
  if (pair === null) refuseKSubset(construct);
  refuseOrder(construct, pair);
}

/** Whether TLC may order the members of `set` differently, so that a choice from it needs `expectFirst`. */
export function mayBeOpen(names: AtomTable, set: LazyValue): boolean {
  return names.hasOpenOrder || isKSubset(set);
}

/** Refuses to choose the member at `first` if another member also `fits` and may come earlier in TLC's order. */
export function expectFirst(
  construct: string,
  set: LazyValue,
  first: number,
  fits: (member: TlaValue) => boolean,
): void {
  const all = members(set);
  const isOfSubsets = isKSubset(set);
  for (const later of all.slice(first + 1)) {
    const pair = openBetween(all[first], later);
    if (pair !== null && fits(later)) refuseOrder(construct, pair);
    if (isOfSubsets && areExchanged(all[first], later) && fits(later)) refuseKSubset(construct);
  }
}
