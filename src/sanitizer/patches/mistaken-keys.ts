/**
 * Refuses look-ups in a Set, Map or List that match a value of another type. Immutable.js treats records of different
 * types as equal if their fields are equal, and likewise a List and a Stack. A Set would then drop one of two members,
 * or report a member that it lacks. Only a spec's look-ups are refused; `is(a, b)` and `equals` are unchanged.
 */
import { Map as ImmutableMap, isList, isRecord, isStack, List, Record, Stack } from "immutable";
import { allowsMistakenKeys } from "../../engine/identity/same.ts";
import { RuleError } from "../../spec/errors.ts";
import { recordTypeOf } from "../../spec/values/record-types.ts";

type Method = (this: object, first: unknown, second?: unknown) => unknown;

let isLookingUp = false;
let isWatching = false;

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

/** Starts to refuse look-ups that match a value of another type. `isInSpec`: whether code of a spec is running. */
export function refuseMistakenKeys(isInSpec: () => boolean): void {
  if (isWatching) return;
  isWatching = true;
  // Patching Map also covers Set, OrderedSet and OrderedMap, which keep their keys in a Map.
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
          if (ours === theirs || ours === null || theirs === null || allowsMistakenKeys.value || !isInSpec())
            return true;
          const [a, b] = [ours, theirs].map(nameOf).sort();
          throw new RuleError(
            `mixes the types ${a} and ${b} as members or keys of one collection, but Immutable.js ignores the type and treats values with the same contents as equal; add a field that distinguishes the two types`,
          );
        },
    );
}
