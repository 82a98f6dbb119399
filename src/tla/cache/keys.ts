/** The keys under which a cache stores a result. Inputs with matching keys are interchangeable in every expression. */
import { EMPTY_OBJECT } from "../json/text.ts";
import { hashOf } from "../values/hash.ts";
import { Lazy, type LazyValue } from "../values/lazy.ts";
import { Interval, UNSORTED } from "../values/sets.ts";
import { FiniteSet, Mapping, type TlaValue } from "../values/value.ts";

/** A value, an Interval, or an object that matches only itself. */
export type InputKey = TlaValue | object;

/** Returns null for a lazy value, unless it is an interval or an unchanged proxy that reads `parts`. */
export function keyOf(input: LazyValue, parts: object | null): InputKey | null {
  return input instanceof Lazy && !(input instanceof Interval) ? input.originIn(parts) : input;
}

/** Returns a key for a JavaScript Map. Matching keys have the same digest. */
export function digestOf(key: InputKey): InputKey {
  if (key instanceof Mapping || key instanceof FiniteSet) return hashOf(key);
  return key instanceof Interval ? (key.low << 12) ^ key.high : key;
}

/** Stricter than equality, because ToString, ToJson and the refusals of open-order.ts can distinguish equal values. */
export function matches(a: InputKey, b: InputKey): boolean {
  if (a === b) return true;
  if (a === EMPTY_OBJECT || b === EMPTY_OBJECT) return false;
  if (a instanceof Mapping)
    return b instanceof Mapping && allMatch(a.values, b.values) && allMatch(a.keys, b.keys);
  if (a instanceof FiniteSet)
    return (
      b instanceof FiniteSet &&
      allMatch(a.members, b.members) &&
      UNSORTED.kinds.get(a) === UNSORTED.kinds.get(b)
    );
  if (!(a instanceof Interval && b instanceof Interval)) return false;
  return a.low === b.low && a.high === b.high && a.isWritten === b.isWritten;
}

function allMatch(some: readonly TlaValue[] | null, others: readonly TlaValue[] | null): boolean {
  if (some === others) return true;
  if (some === null || others === null || some.length !== others.length) return false;
  for (let at = 0; at < some.length; at++) if (!matches(some[at], others[at])) return false;
  return true;
}

/** The words of a set or a function, without its items. */
const COLLECTION_WORDS = 14;

/** Estimates the machine words that a key keeps alive. Stops counting once the sum exceeds `wordsMax`. */
export function wordsIn(key: InputKey, wordsMax: number): number {
  if (key instanceof Interval) return COLLECTION_WORDS + key.size;
  if (key instanceof FiniteSet) return wordsInAll(key.members, wordsMax);
  if (!(key instanceof Mapping)) return 1;
  const words = wordsInAll(key.values, wordsMax);
  return key.keys === null ? words : words + wordsInAll(key.keys, wordsMax - words);
}

function wordsInAll(items: readonly TlaValue[], wordsMax: number): number {
  let words = COLLECTION_WORDS;
  for (let at = 0; at < items.length && words <= wordsMax; at++)
    words += wordsIn(items[at], wordsMax - words);
  return words;
}
