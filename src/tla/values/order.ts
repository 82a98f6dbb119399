/**
 * Compares values in TLC's order. TLA+ does not say whether 1 equals "a", so comparing them is an error, as in TLC. A
 * model value can be compared with any value. The exception is a typed model value, which has a name such as `a_1`.
 */
import { Scoped } from "../../spec/scoped.ts";
import { fail } from "../errors.ts";
import { brief, textOf } from "./text.ts";
import { Atom, FiniteSet, isModelValue, keysOf, Mapping, type TlaValue } from "./value.ts";

/** Returns a negative number if `a` comes first, 0 if the values are equal. Smaller sets and functions come first. */
export function compare(a: TlaValue, b: TlaValue): number {
  if (a === b) return 0;
  if (typeof a === "number") {
    if (typeof b === "number") return a - b;
  } else if (a instanceof Atom) {
    if (b instanceof Atom && a.isLike(b)) return compareAtoms(a, b);
  } else if (a instanceof Mapping) {
    if (b instanceof Mapping)
      return (
        a.values.length - b.values.length ||
        (a.keys === b.keys ? 0 : compareAll(keysOf(a), keysOf(b))) ||
        compareAll(a.values, b.values)
      );
  } else if (a instanceof FiniteSet) {
    if (b instanceof FiniteSet)
      return a.members.length - b.members.length || compareAll(a.members, b.members);
  } else if (typeof b === "boolean") return a ? 1 : -1;
  return compareUnlike(a, b);
}

function compareAtoms(a: Atom, b: Atom): number {
  return a.rank - b.rank || a.text.length - b.text.length || (a.text < b.text ? -1 : 1);
}

function compareAll(some: readonly TlaValue[], others: readonly TlaValue[]): number {
  for (let at = 0; at < some.length; at++) {
    if (some[at] === others[at]) continue;
    const order = compare(some[at], others[at]);
    if (order !== 0) return order;
  }
  return 0;
}

export const isTolerant = new Scoped(false);

/** Calls `run` with incomparable values ordered by their text, so that a set that mixes them can still be printed. */
export function tolerantly<T>(run: () => T): T {
  return isTolerant.during(true, run);
}

function compareUnlike(a: TlaValue, b: TlaValue): number {
  if (!isUntyped(a) && !isUntyped(b))
    return isTolerant.value
      ? textOf(a) < textOf(b)
        ? -1
        : 1
      : fail(`cannot compare ${brief(a)} with ${brief(b)}`);
  if (isModelValue(a) && isModelValue(b)) return compareAtoms(a, b);
  return isModelValue(a) ? -1 : 1;
}

export function isUntyped(value: unknown): boolean {
  return isModelValue(value) && value.type === 0;
}

/** Whether two values are equal. Returns false for incomparable values instead of throwing. */
export function same(a: TlaValue, b: TlaValue): boolean {
  if (a === b) return true;
  if (a instanceof FiniteSet) return b instanceof FiniteSet && areSame(a.members, b.members);
  return (
    a instanceof Mapping && b instanceof Mapping && areSame(a.values, b.values) && areSame(a.keys, b.keys)
  );
}

export function areSame(some: readonly TlaValue[] | null, others: readonly TlaValue[] | null): boolean {
  if (some === others) return true;
  if (some === null || others === null || some.length !== others.length) return false;
  for (let at = 0; at < some.length; at++)
    if (some[at] !== others[at] && !same(some[at], others[at])) return false;
  return true;
}

/** Up to this length, a scan by identity is faster than a few comparisons of functions. */
const SCANNED_MAX = 32;

/** Returns the index of a value in a sorted list. If it is absent, returns `~i`, where i is the insertion point. */
export function search(sorted: readonly TlaValue[], value: TlaValue): number {
  if (value instanceof Mapping && sorted.length <= SCANNED_MAX) {
    const at = sorted.indexOf(value);
    if (at >= 0) return at;
  }
  let low = 0;
  for (let high = sorted.length; low < high;) {
    const middle = (low + high) >>> 1;
    const order = compare(value, sorted[middle]);
    if (order === 0) return middle;
    if (order < 0) high = middle;
    else low = middle + 1;
  }
  return ~low;
}

/** Up to this length, sorting by insertion is faster than `Array.sort`. */
const SHORT = 12;

/** Returns the set of `values`. Takes ownership of the array. */
export function setOf(values: TlaValue[]): FiniteSet {
  if (values.length > SHORT) values.sort(compare);
  let count = 0;
  for (const value of values) {
    let at = count;
    let order = 1;
    for (; at > 0; at--) {
      order = compare(value, values[at - 1]);
      if (order >= 0) break;
    }
    if (order === 0) continue;
    for (let to = count++; to > at; to--) values[to] = values[to - 1];
    values[at] = value;
  }
  return new FiniteSet(count === values.length ? values : values.slice(0, count));
}
