/** Matches the patterns of a log (`Shown` in map.ts) against values of a spec, and reports where they differ. */
import { type Map as ImmutableMap, isCollection, isList, isMap, isOrdered, isRecord } from "immutable";
import { unambiguous } from "../../engine/identity/comparisons.ts";
import { toItf, toItfName } from "../../engine/itf.ts";
import type { Itf } from "../../engine/step/trace.ts";
import { didYouMean, isNear } from "../../spec/did-you-mean.ts";
import { messageOf } from "../../spec/errors.ts";
import { textOfFunction } from "../../spec/source-facts.ts";
import { isId, nameOfId, withNames } from "../../spec/values/ids.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import { isPlainObject, isValueObject } from "../../spec/values/value.ts";

/** The log map is invalid or cannot read a line. `cause` is the error that a function of the map threw. */
export class MapError extends Error {
  override readonly name = "MapError";
}

/** An unordered multiset of messages. `items` has one element for each copy. */
export class Bag {
  readonly items: readonly unknown[];
  constructor(items: readonly unknown[]) {
    this.items = items;
  }
}

export interface PatternDifference {
  /** Fields, keys and positions that lead to the value. */
  readonly path: readonly string[];
  readonly logged: Itf;
  readonly spec: Itf;
}

const NESTING_MAX = 200;

/** Throws for an invalid pattern. That includes `undefined`, which usually means that the log line lacks a field. */
export function checkPattern(pattern: unknown, path: string, depth = 0): void {
  if (depth > NESTING_MAX)
    throw new MapError(
      `${path.slice(0, 60)}... is nested more than ${NESTING_MAX} levels deep; make the function in the --map file return a flatter value`,
    );
  if (pattern === undefined || Number.isNaN(pattern))
    throw new MapError(
      `${path} is ${pattern}; the --map file may be reading a field that this log line does not have. Return only values that the line contains`,
    );
  if (Number.isInteger(pattern) && !Number.isSafeInteger(pattern))
    throw new MapError(`${path} is ${pattern}, which is too large to be read exactly; log it as a string`);
  if (typeof pattern !== "object" || pattern === null) return;
  if (!Array.isArray(pattern) && !isPlainObject(pattern))
    throw new MapError(`${path} is not plain data; use an array, an object literal or a function`);
  for (const [key, part] of Object.entries(pattern)) checkPattern(part, `${path}.${key}`, depth + 1);
}

export function fits(pattern: unknown, value: unknown): boolean {
  if (typeof pattern === "function") return passes(pattern as (value: unknown) => unknown, value);
  if (typeof pattern !== "object" || pattern === null)
    return pattern === (isId(value) ? nameOfId(value) : value);
  if (Array.isArray(pattern)) {
    if (!hasItems(value) || sizeOf(value) !== pattern.length) return false;
    const items = itemsOf(value);
    return hasOrder(value) ? pattern.every((one, at) => fits(one, items[at])) : canPair(pattern, items);
  }
  if (!hasParts(value)) return false;
  if (isMap(value))
    return mapPatterns(pattern, value).every(([, shown, part]) => part !== ABSENT && fits(shown, part));
  if (hasItems(value) && Object.keys(pattern).length === 0)
    throw new MapError(
      "the log has {} where the spec has a List or Set; log the value as an array (JSON.stringify writes a native Set as {})",
    );
  for (const key in pattern) {
    const shown = (pattern as Record<string, unknown>)[key];
    if (key === "has" && hasItems(value)) {
      if (!itemsOf(value).some((item) => fits(shown, item))) return false;
      continue;
    }
    const part = partOf(value, key);
    if (part === ABSENT || !fits(shown, part)) return false;
  }
  return true;
}

/** Returns the innermost values that do not match the pattern; empty if the whole value matches. */
export function differences(
  pattern: unknown,
  value: unknown,
  path: readonly string[] = [],
): PatternDifference[] {
  if (value === ABSENT) return [{ path, logged: patternToItf(pattern), spec: word("absent") }];
  if (fits(pattern, value)) return [];
  const whole = (): PatternDifference[] => [
    { path, logged: patternToItf(pattern), spec: toItf(value instanceof Bag ? value.items : value) },
  ];
  if (Array.isArray(pattern)) {
    if (!hasItems(value) || sizeOf(value) !== pattern.length) return whole();
    if (!hasOrder(value) && !(pattern.length === 1 && isPlainObject(pattern[0]))) return whole();
    return itemsOf(value).flatMap((item, at) => differences(pattern[at], item, [...path, String(at)]));
  }
  if (!isPlainObject(pattern) || !hasParts(value)) return whole();
  if (isMap(value))
    return mapPatterns(pattern, value).flatMap(([key, shown, part]) =>
      differences(shown, part, [...path, key]),
    );
  return Object.entries(pattern).flatMap(([key, shown]) => {
    const meant =
      isValueObject(value) && !(key in value) && Object.keys(value).find((one) => isNear(one, key));
    if (meant) {
      const spec = word(`no such field (did you mean ${meant}?)`);
      return [{ path: [...path, key], logged: patternToItf(shown), spec }];
    }
    if (key !== "has" || !hasItems(value)) return differences(shown, partOf(value, key), [...path, key]);
    const each = itemsOf(value).map((item) => differences(shown, item, [...path, "(nearest)"]));
    const [nearest] = each.sort((one, other) => one.length - other.length);
    return nearest !== undefined && (nearest.length === 0 || isPlainObject(shown)) ? nearest : whole();
  });
}

/** Returns the value at the path of a difference. Stops early where the path cannot be followed. */
export function valueAtPath(value: unknown, [key, ...rest]: readonly string[]): unknown {
  if (key === undefined || !hasParts(value)) return value;
  if (isList(value) && /^\d+$/.test(key)) return valueAtPath(value.get(Number(key)), rest);
  if (key === "size" && isCollection(value) && !(isMap(value) && value.has(key))) return value.count();
  if (hasItems(value) || (isRecord(value) && !value.has(key))) return value;
  return valueAtPath(partOf(value, key), rest);
}

export function patternToItf(pattern: unknown): Itf {
  if (pattern === ABSENT) return word("absent");
  if (typeof pattern === "function") return word(textOfFunction(pattern).replaceAll(/\s+/g, " "));
  if (Array.isArray(pattern)) return pattern.map(patternToItf);
  if (!isPlainObject(pattern)) return toItf(pattern);
  const entries = Object.entries(pattern).map(([key, part]) => [key, patternToItf(part)] as const);
  // ITF reserves field names that begin with # for type tags.
  return entries.some(([key]) => key.startsWith("#")) ? { "#map": entries } : Object.fromEntries(entries);
}

const word = (text: string): Itf => ({ "#unserializable": text });

/** Stands for a missing value: a key that a Map lacks, or a field that a value object lacks. */
const ABSENT = Symbol("absent");

/** Pairs each key's pattern with the Map's value. The pattern must list all keys, unless it uses `has` or `size`. */
function mapPatterns(
  pattern: object,
  map: ImmutableMap<unknown, unknown>,
): (readonly [key: string, shown: unknown, part: unknown])[] {
  const ofKeys = (shown: object) =>
    Object.entries(shown).map(([key, one]) => [key, one, partOf(map, key)] as const);
  const keys = Object.keys(pattern);
  const { size, has = {} } = pattern as { size?: unknown; has?: unknown };
  if (
    keys.length > 0 &&
    keys.every((key) => (key === "size" || key === "has") && !map.has(key)) &&
    isPlainObject(has)
  )
    return [...ofKeys(has), ...(size === undefined ? [] : [["size", size, map.size] as const])];
  const others = [...map].map(([key, part]) => [toItfName(key), ABSENT, part] as const);
  return [...ofKeys(pattern), ...others.filter(([key]) => !Object.hasOwn(pattern, key))];
}

function partOf(value: object, key: string): unknown {
  if (isRecord(value)) {
    if (value.has(key)) return value.get(key as never);
    throw new MapError(
      `the spec's record has no field ${key}${didYouMean(key, Object.keys(value.toObject()))}`,
    );
  }
  if (isMap(value))
    return value.has(key) ? value.get(key) : value.find((_, one) => toItfName(one) === key, null, ABSENT);
  if (!hasItems(value)) return Object.hasOwn(value, key) ? (value as Record<string, unknown>)[key] : ABSENT;
  if (key === "size") return sizeOf(value);
  throw new MapError(`${key} is not a field of a List or Set; use an array, { size } or { has }`);
}

function passes(test: (value: unknown) => unknown, value: unknown): boolean {
  let answer: unknown;
  try {
    answer = unambiguous({
      attempt: () => withNames(true, () => test(value instanceof Bag ? value.items : value)),
      agree: Object.is,
      drop: () => {},
      canCopy: false,
      refusal: (message, stack) => Object.assign(stack, { message: `it ${message}` }),
    });
  } catch (cause) {
    throw new MapError(`a predicate in the map threw: ${messageOf(cause)}`, { cause });
  }
  if (typeof answer === "boolean") return answer;
  throw new MapError(`a predicate in the map must return true or false, got type ${typeof answer}`);
}

function hasParts(value: unknown): value is object {
  return typeof value === "object" && value !== null && !isId(value);
}

function hasItems(value: unknown): boolean {
  return value instanceof Bag || Array.isArray(value) || (isCollection(value) && !isMap(value));
}

function hasOrder(value: unknown): boolean {
  return Array.isArray(value) ? !(value instanceof Unordered) : isOrdered(value);
}

function itemsOf(value: unknown): readonly unknown[] {
  return value instanceof Bag ? value.items : Unordered.itemsOf(value as Iterable<unknown>);
}

function sizeOf(value: unknown): number {
  return isCollection(value) ? value.count() : itemsOf(value).length;
}

/** Whether each pattern can be given its own matching item. This is bipartite matching by augmenting paths. */
function canPair(patterns: readonly unknown[], items: readonly unknown[]): boolean {
  const patternOf = new Map<number, unknown>();
  const place = (pattern: unknown, tried: Set<number>): boolean =>
    items.some((item, at) => {
      if (tried.has(at) || !fits(pattern, item)) return false;
      tried.add(at);
      if (patternOf.has(at) && !place(patternOf.get(at), tried)) return false;
      patternOf.set(at, pattern);
      return true;
    });
  return patterns.every((pattern) => place(pattern, new Set()));
}
