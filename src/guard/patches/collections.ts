/**
 * What the collections and records of Immutable.js let pass, and no spec can mean: to compare two of them with `<`, which
 * compares their texts, and to look for a literal among values. They are refused in threads
 * that run specs, and nowhere else: the library is not ours.
 */
import { Collection, Map as ImmutableMap, Set as ImmutableSet, isCollection, List, Record } from "immutable";
import { RuleError } from "../../spec/errors.ts";

export function refuseMisuse(): void {
  refuseLiterals();
  for (const { prototype } of [Collection, Record] as unknown as { readonly prototype: object }[]) {
    Object.defineProperty(prototype, Symbol.toPrimitive, { value: withoutOrder, configurable: true });
  }
}

/** By type: methods that look for a member by its value. `get` of a Map is called too often. */
const LOOKUPS = [
  [List.prototype, ["includes", "contains", "indexOf", "lastIndexOf"]],
  [ImmutableSet.prototype, ["has", "includes", "contains"]],
  [ImmutableMap.prototype, ["has"]],
] as unknown as readonly (readonly [{ [name: string]: Lookup }, readonly string[]])[];

type Lookup = (this: Iterated, wanted: unknown) => unknown;

interface Iterated {
  readonly __iterate: (each: (item: unknown, key: unknown) => boolean) => number;
}

/** An object or array is found by identity alone, and what a state has was made anew: no literal is ever among it. */
function refuseLiterals(): void {
  for (const [prototype, names] of LOOKUPS)
    for (const name of names) {
      const original = prototype[name];
      const value = function (this: Iterated, wanted: unknown): unknown {
        const found = original.call(this, wanted);
        if ((found === false || found === -1) && isLiteral(wanted)) expectLiterals(this, name);
        return found;
      };
      Object.defineProperty(value, "name", { value: name });
      Object.defineProperty(prototype, name, { value, writable: true, configurable: true });
    }
}

function isLiteral(value: unknown): boolean {
  return (
    typeof value === "object" &&
    value !== null &&
    (Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype)
  );
}

/** A collection that a function has made for itself may hold literals, and find them. */
function expectLiterals(collection: Iterated, method: string): void {
  let first: unknown = null;
  collection.__iterate((item, key) => {
    first = isCollection(collection) && List.isList(collection) ? item : key;
    return false;
  });
  if (first !== null && !isLiteral(first))
    throw new RuleError(
      `gives ${method}() an object or array that was written there, which equals no value of a collection; write value({ ... }) or List([...])`,
    );
}

function withoutOrder(this: object, hint: string): string {
  if (hint === "number")
    throw new RuleError(
      "compares collections or records with <, which compares their texts; compare a field or the size, or give sort() a function",
    );
  return this.toString();
}
