/**
 * Refuses two kinds of mistake that the compiler accepts and that make a test constant: comparing a value with an equal object or
 * array literal, as after `s.send(net, STOP)`, and listing or spreading the properties of an immutable collection or record.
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
  isSet,
  List,
} from "immutable";
import { currentAttempt } from "../../engine/identity/comparisons.ts";
import { haveSameContent } from "../../engine/identity/same.ts";
import { RuleError } from "../../spec/errors.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import { isPlainObject, isValueObject, value } from "../../spec/values/value.ts";

function isLiteralOf(stored: unknown, literal: unknown): boolean {
  if (isValueObject(stored)) return isPlainObject(literal) && haveSameContent(stored, value(literal));
  // An empty literal may be a marker that differs from every value on purpose.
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

/** Call this for two objects that were found to differ. */
export function refuseLookalikes(a: unknown, b: unknown): false {
  if (currentAttempt() !== null && (isLiteralOf(a, b) || isLiteralOf(b, a)))
    throw new RuleError(
      "compares a value with an object or array literal of the same content, which is always false; write the literal as value({ ... }), List([...]) or Set([...]), and compare with same(a, b)",
    );
  return false;
}

function isNative(given: unknown): given is object {
  return Array.isArray(given) || isPlainObject(given) || given instanceof Set || given instanceof Map;
}

function refuseNative(): void {
  if (currentAttempt() !== null)
    throw new RuleError(
      "gives equals() or is() an array, an object literal or a native Set or Map, which equals no value; write List([...]), value({ ... }) or Set([...])",
    );
}

/** Makes `equals`, and the look-ups of a Map or Set that collections.ts leaves out, refuse such literals in this thread. */
export function watchLiterals(): void {
  const watch = (prototype: object, name: string, check: (self: never, literal: object) => void): void => {
    const original = Reflect.get(prototype, name) as (first: unknown, second: unknown) => unknown;
    function value(this: never, first: unknown, second: unknown): unknown {
      if (typeof first === "object" && isNative(first)) check(this, first);
      return original.call(this, first, second);
    }
    Object.defineProperty(prototype, name, { value, writable: true, configurable: true });
  };
  for (const { prototype } of [Collection, List, ImmutableSet, ImmutableMap, ImmutableRecord])
    watch(prototype, "equals", refuseNative);
  // A Set keeps its members in a Map.
  for (const name of ["get", "remove", "delete"])
    watch(ImmutableMap.prototype, name, (map: ImmutableMap<unknown, unknown>, literal) =>
      map.some((_, key) => refuseLookalikes(key, literal)),
    );
}

/** Gets the object that a spread, a rest pattern or `Object.assign` has made. */
export function copied<T>(object: T): T {
  if (isPlainObject(object) && "__ownerID" in object)
    throw new RuleError(
      "spreads a record or collection, which copies the internals of Immutable.js and none of its fields; write me.merge({ ... }), or spread me.toObject()",
    );
  return object;
}

/** Stands for `is` of Immutable.js in a bundle. */
export function is(a: unknown, b: unknown): boolean {
  if (areEqual(a, b)) return true;
  if (typeof a !== "object" || typeof b !== "object") return false;
  if ((Array.isArray(a) && isCollection(b)) || (Array.isArray(b) && isCollection(a))) refuseNative();
  return refuseLookalikes(a, b);
}

/** Stands for `Object.keys`, `values` or `entries`. Packages that compare or copy deeply call these too. */
export function listing(name: "keys" | "values" | "entries"): (object: object) => unknown[] {
  const list = Object[name] as (object: object) => unknown[];
  const use = `calls Object.${name}()`;
  return (object) => list(listed(object, use));
}

/** Gets an object whose properties are about to be listed. */
export function listed<T>(object: T, use = "uses for...in"): T {
  if (isImmutable(object) && currentAttempt() !== null)
    throw new RuleError(
      `${use} on a collection or record, which gives the internals of Immutable.js; call toObject() or toArray() first, or compare with same(a, b)`,
    );
  return object;
}
