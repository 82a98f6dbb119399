/**
 * Refuses mistakes that TypeScript accepts and that make a condition always true or always false:
 * - Comparing a stored value with an object or array literal of equal content. The two are never identical.
 * - Comparing lazy sequences, or literals that are members or keys, by object identity.
 * - Listing or spreading the properties of an immutable collection or record.
 */
import {
  is as areEqual,
  Collection,
  Map as ImmutableMap,
  Record as ImmutableRecord,
  Set as ImmutableSet,
  isCollection,
  isImmutable,
  isList,
  isMap,
  isRecord,
  isSeq,
  isSet,
  List,
  Stack,
} from "immutable";
import { currentAttempt } from "../../engine/identity/comparisons.ts";
import { noteOtherKind, refuseVariable, variableBehind } from "../../engine/identity/mismatches.ts";
import { haveSameContent, isObject } from "../../engine/identity/same.ts";
import { RuleError } from "../../spec/errors.ts";
import { isId } from "../../spec/values/ids.ts";
import { refuseMistake } from "../../spec/values/mistakes.ts";
import { areIdSets, haveSameIds, Unordered } from "../../spec/values/unordered.ts";
import { isPlainObject, isValueObject, value } from "../../spec/values/value.ts";

function isLiteralOf(stored: unknown, literal: unknown): boolean {
  if (isValueObject(stored)) return isPlainObject(literal) && haveSameContent(stored, value(literal));
  // Accept an empty literal: it may be a sentinel that is meant to differ from every value.
  if (isPlainObject(literal))
    return (
      (isRecord(stored) || isMap(stored)) && Object.keys(literal).length > 0 && hasFields(stored, literal)
    );
  if (!Array.isArray(literal) || literal.length === 0) return false;
  const items = Unordered.itemsOf(literal);
  if (isSet(stored)) return haveSameContent(stored, ImmutableSet(items));
  return isList(stored) && haveSameContent(stored, List(items));
}

function hasFields(stored: object, literal: object): boolean {
  const keyed = stored as ImmutableMap<unknown, unknown>;
  const fields = Object.entries(literal);
  return (
    fields.every(([name, item]) => keyed.has(name) && haveSameContent(keyed.get(name), item)) &&
    (isRecord(stored) || keyed.count() === fields.length)
  );
}

/** Call this for two objects that compared unequal. Throws if one is a literal with the content of the other. */
export function refuseLookalikes(a: unknown, b: unknown): false {
  if (currentAttempt() !== null && (isLiteralOf(a, b) || isLiteralOf(b, a)))
    throw new RuleError(
      "compares a value with an object or array literal; the comparison is false even though the contents are equal; write the literal as value({ ... }), List([...]) or Set([...]), and compare with same(a, b)",
    );
  return false;
}

/** Call this for two objects that `===` has told apart. Also refuses sequences, which have no lasting identity. */
export function refuseDifference(a: unknown, b: unknown): false {
  if (currentAttempt() === null) return false;
  const isLazy = (isSeq(a) || isSeq(b)) && isCollection(a) && isCollection(b);
  if (isLazy || (areIdSets(a, b) && haveSameIds(a, b)))
    refuseMistake(
      `compares ${isLazy ? "a lazy sequence" : "two sets with the same ids"} by object identity (such as ===), so the two sides differ whatever they hold; ${isLazy ? "convert it with toList() or toSet(), and " : ""}use same(a, b)`,
    );
  return refuseLookalikes(a, b);
}

/** Whether two arrays or plain objects have equal contents. */
function areTwins(a: unknown, b: unknown): boolean {
  if (a === b || !isLiteral(a) || !isLiteral(b)) return haveSameContent(a, b);
  const names = Object.keys(a);
  return (
    Array.isArray(a) === Array.isArray(b) &&
    names.length === Object.keys(b).length &&
    names.every((name) => Object.hasOwn(b, name) && areTwins(Reflect.get(a, name), Reflect.get(b, name)))
  );
}

/**
 * Refuses a literal as a member or key if the collection has another one with equal contents. Until then, identity and
 * equality agree, as in the Set of messages that `voters.map((to) => ({ type: "Ask", to }))` makes.
 */
function refuseTwin(collection: Iterated, literal: object): void {
  if (currentAttempt() === null || !isLiteral(literal)) return;
  const held: unknown[] = [];
  collection.__iterate((item, key) => held.push(isList(collection) ? item : key) > 0);
  if (!held.includes(literal) && held.some((one) => areTwins(one, literal)))
    refuseMistake(
      `uses two ${Array.isArray(literal) ? "arrays" : "plain objects"} with equal contents as members or keys, but Immutable.js compares them by object identity; write ${Array.isArray(literal) ? "List([...])" : "value({ ... })"}`,
    );
}

/** Unlike the public traversals, this one counts as no read of the order. */
interface Iterated {
  readonly __iterate: (each: (item: unknown, key: unknown) => boolean) => number;
}

function isLiteral(given: unknown): given is object {
  return (Array.isArray(given) && !(given instanceof Unordered)) || isPlainObject(given);
}

function isNative(given: unknown): given is object {
  return Array.isArray(given) || isPlainObject(given) || given instanceof Set || given instanceof Map;
}

function refuseNative(): void {
  if (currentAttempt() !== null)
    throw new RuleError(
      "calls equals() or is() with an array, an object literal or a native Set or Map, which never equals a value in a state; use List([...]), value({ ... }) or Set([...])",
    );
}

/** Makes a Set equal to a set of ids with the same members. Unordered has the other direction. */
function compareSetsWithIds(): void {
  const original = ImmutableSet.prototype.equals;
  function value(this: ImmutableSet<unknown>, other: unknown): boolean {
    return Unordered.holdsIds(other) ? haveSameIds(other, this) : original.call(this, other);
  }
  Object.defineProperty(ImmutableSet.prototype, "equals", { value, writable: true, configurable: true });
}

/** Makes a Map or Set refuse a look-up of "1" that fails, if it has the number 1. */
function watchNumerals(): void {
  const original = ImmutableMap.prototype.get as (key: unknown, missing: unknown) => unknown;
  function value(this: never, key: unknown, missing: unknown): unknown {
    const found = original.call(this, key, missing);
    if (found !== missing || typeof key !== "string" || !/^\d+$/.test(key) || currentAttempt() === null)
      return found;
    if (original.call(this, key, ABSENT) === ABSENT && original.call(this, Number(key), ABSENT) !== ABSENT)
      refuseMistake(
        `looks up the string "${key}" in a collection that has the number ${key} instead; look up the number`,
      );
    return found;
  }
  Object.defineProperty(ImmutableMap.prototype, "get", { value, writable: true, configurable: true });
}

const ABSENT = Symbol("absent");

/** Makes `equals`, and the Map and Set look-ups that collections.ts does not cover, refuse literals in this thread. */
export function watchLiterals(): void {
  const watch = (prototype: object, name: string, check: (self: never, literal: object) => void): void => {
    const original = Reflect.get(prototype, name) as (first: unknown, second: unknown) => unknown;
    function value(this: never, first: unknown, second: unknown): unknown {
      // Most keys are ids, which are the cheapest to recognize.
      if (typeof first === "object" && !isId(first) && isNative(first)) check(this, first);
      return original.call(this, first, second);
    }
    Object.defineProperty(prototype, name, { value, writable: true, configurable: true });
  };
  for (const { prototype } of [Collection, List, Stack, ImmutableSet, ImmutableMap, ImmutableRecord])
    watch(prototype, "equals", refuseNative);
  compareSetsWithIds();
  watchNumerals();
  // Patching Map also covers Set, which stores its members in a Map.
  for (const name of ["get", "remove", "delete"])
    watch(ImmutableMap.prototype, name, (map: ImmutableMap<unknown, unknown> & Iterated, literal) => {
      // Throw only after `findKey` returns. Inside it, its frames would push the spec's line out of the stack trace.
      const key = currentAttempt() && map.findKey((_, one) => isLiteralOf(one, literal));
      if (key) refuseLookalikes(key, literal);
      refuseTwin(map, literal);
    });
  watch(ImmutableMap.prototype, "set", refuseTwin);
  for (const name of ["includes", "contains", "keyOf", "lastKeyOf"]) watch(List.prototype, name, refuseTwin);
}

/** Checks the result of a spread, a rest pattern or `Object.assign`. Throws if it copied Immutable.js internals. */
export function copied<T>(object: T): T {
  if (isPlainObject(object) && "__ownerID" in object)
    throw new RuleError(
      "spreads a record or collection, but the spread operator copies Immutable.js internals instead of the contents; write me.merge({ ... }), or spread me.toObject()",
    );
  return object;
}

/** Replaces `is` of Immutable.js in a bundle. */
export function is(a: unknown, b: unknown): boolean {
  if (areEqual(a, b)) return true;
  // A spec may ask whether two handles are the same variable.
  if (variableBehind(a) === null) refuseVariable(b, "is");
  else if (variableBehind(b) === null) refuseVariable(a, "is");
  if (!isObject(a) || !isObject(b) || areIdSets(a, b)) return false;
  if (currentAttempt() !== null) noteOtherKind(a, b, "is");
  const [native, other] = isImmutable(a) ? [b, a] : [a, b];
  // An object literal may be a sentinel on purpose.
  if (isCollection(other) && isNative(native) && !isPlainObject(native)) refuseNative();
  return refuseLookalikes(a, b);
}

/** Wraps an object whose `equals` a spec calls, so that a value of another kind with equal contents gets a note. */
export function equated(given: unknown): unknown {
  if (currentAttempt() === null || !(isImmutable(given) || isValueObject(given))) return given;
  return {
    equals(other: unknown): boolean {
      refuseVariable(other, "equals");
      return given.equals(other) || noteOtherKind(given, other, "equals");
    },
  };
}

/** Returns a checked `Object.keys`, `values` or `entries`. Packages that compare or copy deeply call it too. */
export function listing(name: "keys" | "values" | "entries"): (object: object) => unknown[] {
  const list = Object[name] as (object: object) => unknown[];
  const use = `calls Object.${name}()`;
  return (object) => list(listed(object, use));
}

/** Checks an object whose properties are about to be listed. Throws for an immutable collection or record. */
export function listed<T>(object: T, use = "uses for...in"): T {
  if (isImmutable(object) && currentAttempt() !== null)
    throw new RuleError(
      `${use} on a collection or record, which lists the internals of Immutable.js instead of the contents; call toObject() or toArray() first, or compare with same(a, b)`,
    );
  return object;
}
