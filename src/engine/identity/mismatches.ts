/** Finds comparisons by `same`, `is` and `equals` that TypeScript accepts, but that can never be true. */
import {
  type Collection,
  Map as ImmutableMap,
  is,
  isCollection,
  isIndexed,
  isKeyed,
  isOrdered,
  isRecord,
} from "immutable";
import { raiseDoubt } from "../../spec/doubts.ts";
import { RuleError } from "../../spec/errors.ts";
import { StateVariable } from "../../spec/state/state-variable.ts";
import { isPlainObject, isValueObject } from "../../spec/values/value.ts";

type Comparison = "same" | "is" | "equals";
type Kind = "Record" | "value object" | "Map" | "Set" | "List or sequence";
type Contents = Collection<unknown, unknown>;

/** Returns the variable of a handle such as the result of `m.cell`; null for any other value. */
export function variableBehind(given: unknown): StateVariable | null {
  const isHandle = isPlainObject(given) && Object.hasOwn(given, "kind");
  return isHandle && given.kind instanceof StateVariable ? given.kind : null;
}

/** Throws if an argument is a variable instead of the variable's value. */
export function refuseVariable(given: unknown, comparison: Comparison): void {
  const variable = variableBehind(given);
  if (variable !== null)
    throw new RuleError(
      `calls ${comparison}() with the variable ${variable.name} instead of its value; read it from the state, for example with s.get()`,
    );
}

/**
 * Call this for two values that compared unequal. Makes a doubt if they differ only in kind, as a Set and a List can.
 * That is no error, because a variable may hold values of both kinds.
 */
export function noteOtherKind(a: unknown, b: unknown, comparison: Comparison): false {
  const [ours, theirs] = [kindOf(a), kindOf(b)];
  if (ours === null || theirs === null) return false;
  if (ours === theirs && isOrdered(a) === isOrdered(b)) return false;
  if (hasKeys(ours) !== hasKeys(theirs) || !haveSameMembers(contentsOf(a), contentsOf(b))) return false;
  raiseDoubt(
    "comparison",
    ours === theirs
      ? `ordered-${ours}`
      : [ours, theirs]
          .map((kind) => kind.split(" ")[0])
          .sort()
          .join("-"),
    ours === theirs
      ? `The spec calls ${comparison}() with an ordered and an unordered collection that have the same members but are never equal; groupBy() and sort() return ordered collections, so call toMap() or toSet() on their result`
      : `The spec calls ${comparison}() with a ${ours} and a ${theirs}, which have the same contents but are never equal; to compare the contents, convert one to the type of the other`,
  );
  return false;
}

function kindOf(value: unknown): Kind | null {
  if (isRecord(value)) return "Record";
  if (!isCollection(value)) return isValueObject(value) ? "value object" : null;
  if (isKeyed(value)) return "Map";
  return isIndexed(value) ? "List or sequence" : "Set";
}

function hasKeys(kind: Kind): boolean {
  return kind !== "Set" && kind !== "List or sequence";
}

function contentsOf(value: unknown): Contents {
  if (isCollection(value)) return value;
  return ImmutableMap(Object.entries(isRecord(value) ? value.toObject() : (value as object)));
}

/** Uses `every`, which does not count as a read of the order. */
function haveSameMembers(a: Contents, b: Contents): boolean {
  if (a.count() !== b.count()) return false;
  if (isKeyed(a as unknown)) return a.every((item, key) => b.has(key) && is(item, b.get(key)));
  return a.every((item) => b.includes(item)) && b.every((item) => a.includes(item));
}
