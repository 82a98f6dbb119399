/**
 * Refuses a look-up in a Set, Map or List that would find a different value. Immutable.js equates records of two types
 * with equal fields, and a List with a Stack. Only look-ups by a spec are refused; `is` and `equals` are unchanged.
 */
import { Map as ImmutableMap, isList, isRecord, isStack, List, Record, Stack } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import { recordTypeOf } from "../../spec/values/record-types.ts";

type Method = (this: object, first: unknown, second?: unknown) => unknown;

let isLookingUp = false;
let isAllowed = false;
let isWatching = false;

/** Calls a function with the refusal switched off. The function must compare the types of its results itself. */
export function allowingMistakenKeys<T>(call: () => T): T {
  const outer = isAllowed;
  isAllowed = true;
  try {
    return call();
  } finally {
    isAllowed = outer;
  }
}

function replace(prototype: object, name: string, wrap: (original: Method) => Method): void {
  const value = wrap(Reflect.get(prototype, name) as Method);
  Object.defineProperty(prototype, name, { value, writable: true, configurable: true });
}

function typeOf(value: unknown): object | string | null {
  if (isRecord(value)) return recordTypeOf(value as never);
  return isList(value) ? "List" : isStack(value) ? "Stack" : null;
}

const nameOf = (type: object | string): string =>
  typeof type === "string" ? type : Reflect.get(type, "name");

/** Starts to refuse such look-ups in this thread. `isInSpec`: whether spec code is running. */
export function refuseMistakenKeys(isInSpec: () => boolean): void {
  if (isWatching) return;
  isWatching = true;
  // Sets, OrderedSets and OrderedMaps keep their keys in a Map.
  for (const [prototype, name] of [
    ...["get", "set", "remove", "delete"].map((name) => [ImmutableMap.prototype, name] as const),
    ...["includes", "contains", "keyOf", "lastKeyOf"].map((name) => [List.prototype, name] as const),
  ])
    replace(
      prototype,
      name,
      (original) =>
        function (key, other) {
          if (typeof key !== "object" || isLookingUp) return original.call(this, key, other);
          isLookingUp = true;
          try {
            return original.call(this, key, other);
          } finally {
            isLookingUp = false;
          }
        },
    );
  for (const { prototype } of [Record, List, Stack])
    replace(
      prototype,
      "equals",
      (original) =>
        function (other) {
          const isEqual = original.call(this, other);
          if (isEqual !== true || !isLookingUp) return isEqual;
          const [ours, theirs] = [typeOf(this), typeOf(other)];
          if (ours === theirs || ours === null || theirs === null || isAllowed || !isInSpec()) return true;
          const [a, b] = [ours, theirs].map(nameOf).sort();
          throw new RuleError(
            `adds or looks for a value in a collection that has an equal one of another type (${a} and ${b}), and Immutable.js takes one for the other; give them a field that tells them apart`,
          );
        },
    );
}
