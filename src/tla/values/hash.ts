/** Hashes values, for caches and walks. A collection caches its hash, so a step pays only for what it changes. */
import { Atom, FiniteSet, type TlaValue } from "./value.ts";

/** A hash has 30 bits, so that V8 stores it as a small integer. */
const MASK = 2 ** 30 - 1;

export function hashOf(value: TlaValue): number {
  if (typeof value === "number") return value & MASK;
  if (typeof value === "boolean") return value ? MASK : MASK - 1;
  if (value instanceof Atom || value.hash !== 0) return value.hash;
  if (value instanceof FiniteSet) value.hash = hashOfAll(1, value.members);
  else value.hash = hashOfAll(value.keys === null ? 2 : hashOfAll(3, value.keys), value.values);
  return value.hash;
}

function hashOfAll(seed: number, values: readonly TlaValue[]): number {
  let hash = Math.imul(seed, 0x85ebca6b);
  for (let at = 0; at < values.length; at++) {
    hash = Math.imul(hash ^ hashOf(values[at]), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash & MASK;
}
