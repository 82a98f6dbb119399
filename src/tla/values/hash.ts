/** A number that is equal for equal values, and mostly different for others. */
import { Atom, FiniteSet, type Value } from "./value.ts";

export function hashOf(value: Value): number {
  if (typeof value !== "object") return Number(value);
  if (value instanceof Atom) return ~value.rank;
  if (value.hash === 0)
    value.hash =
      value instanceof FiniteSet
        ? mixed(1, value.members)
        : mixed(value.keys === null ? 2 : mixed(3, value.keys), value.values);
  return value.hash;
}

function mixed(start: number, values: readonly Value[]): number {
  let hash = start;
  for (let at = 0; at < values.length; at++) {
    hash = Math.imul(hash + 0x3c6ef372, 0x9e3779b1) ^ hashOf(values[at]!);
    hash = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
  }
  // V8 stores 30 bits without allocating.
  return (hash >>> 2) | 0;
}
