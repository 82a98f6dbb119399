/**
 * Refuses two uses of Immutable.js that no spec can intend. One is comparing collections or records with `<`, which
 * compares their texts. The other is looking up an object or array literal. Only threads that run specs are patched.
 */
import { Collection, Map as ImmutableMap, Set as ImmutableSet, isCollection, List, Record } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import { Unordered } from "../../spec/values/unordered.ts";

export function refuseMisuse(): void {
  refuseLiterals();
  for (const { prototype } of [Collection, Record] as unknown as { readonly prototype: object }[]) {
    Object.defineProperty(prototype, Symbol.toPrimitive, { value: withoutOrder, configurable: true });
  }
}

/** The methods that look for a member by value. `get` of Map is omitted, because it is called too often. */
const LOOKUPS = [
  [List.prototype, ["includes", "contains", "indexOf", "lastIndexOf"]],
  [ImmutableSet.prototype, ["has", "includes", "contains"]],
  [ImmutableMap.prototype, ["has"]],
] as unknown as readonly (readonly [{ [name: string]: Lookup }, readonly string[]])[];

type Lookup = (this: Iterated, wanted: unknown) => unknown;

interface Iterated {
  readonly __iterate: (each: (item: unknown, key: unknown) => boolean) => number;
}

/** Makes a failed look-up of an object or array literal throw. Literals compare by identity, so they never match. */
function refuseLiterals(): void {
  for (const [prototype, names] of LOOKUPS)
    for (const name of names) {
      const original = prototype[name];
      const value = function (this: Iterated, wanted: unknown): unknown {
        const found = original.call(this, wanted);
        if ((found === false || found === -1) && isLiteral(wanted)) expectLiterals(this, name, wanted);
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

/** Refuses to look up a literal, unless the collection is empty or holds literals. Only unstored collections can. */
function expectLiterals(collection: Iterated, method: string, wanted: unknown): void {
  let first: unknown = null;
  collection.__iterate((item, key) => {
    first = isCollection(collection) && List.isList(collection) ? item : key;
    return false;
  });
  const remedy = wanted instanceof Unordered ? "call toSet() on it" : "use value({ ... }) or List([...])";
  if (first !== null && !isLiteral(first))
    throw new RuleError(
      `calls ${method}() with an object or array literal, which never equals a member of the collection; ${remedy}`,
    );
}

function withoutOrder(this: object, hint: string): string {
  if (hint === "number")
    throw new RuleError(
      "compares collections or records with <, which compares them as strings; compare a field or the size, or pass a comparator to sort()",
    );
  return this.toString();
}
