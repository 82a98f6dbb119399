/**
 * Compares values that two authors have built separately, such as a server's result and that of a sequential object.
 * Such values may have one content in different forms, which print alike and which TypeScript mostly accepts for each
 * other: an ordered and an unordered collection, a Record and a value object, an undefined and an absent field.
 */
import { is, isList, isMap, isOrdered, isRecord, isSet, isStack } from "immutable";
import { recordTypeOf } from "./record-types.ts";
import { isValueObject } from "./value.ts";

export interface FormDifference {
  /** Such as "an OrderedMap instead of a Map". */
  readonly text: string;
  readonly remedy: string;
  /** Whether the expected collection has an order, and the given one has none to compare with it. */
  readonly lacksOrder?: true;
}

/** Null if the contents differ. */
type Differences = readonly FormDifference[] | null;

/** Returns the differences in form between two values with the same content, or null if their contents differ. */
export function formDifferences(given: unknown, expected: unknown): Differences {
  const areBoth = (test: (one: unknown) => boolean): boolean => test(given) && test(expected);
  if (areBoth(hasFields)) return ofFields(given as object, expected as object);
  if (areBoth(isSet) || areBoth(isMap))
    return ofCollections(given as Iterable<unknown>, expected as Iterable<unknown>);
  // The entries of a Map are arrays.
  if (areBoth(isList) || areBoth(isStack) || areBoth(Array.isArray))
    return inOrder([...(given as Iterable<unknown>)], [...(expected as Iterable<unknown>)]);
  return is(given, expected) ? [] : null;
}

function hasFields(one: unknown): boolean {
  return isRecord(one) || isValueObject(one);
}

function joined(all: readonly Differences[]): Differences {
  return all.includes(null) ? null : all.flatMap((one) => one!);
}

function inOrder(given: readonly unknown[], expected: readonly unknown[]): Differences {
  if (given.length !== expected.length) return null;
  return joined(given.map((one, at) => formDifferences(one, expected[at])));
}

function inAnyOrder(given: readonly unknown[], expected: readonly unknown[]): Differences {
  if (given.length !== expected.length) return null;
  const unmatched = [...expected];
  const differences: FormDifference[] = [];
  for (const one of given) {
    const tried = unmatched.map((other) => formDifferences(one, other));
    const at = tried.findIndex((found) => found !== null);
    if (at < 0) return null;
    differences.push(...tried[at]!);
    unmatched.splice(at, 1);
  }
  return differences;
}

function ofCollections(given: Iterable<unknown>, expected: Iterable<unknown>): Differences {
  const [hasOrder, needsOrder] = [given, expected].map(isOrdered);
  const inside = (hasOrder && needsOrder ? inOrder : inAnyOrder)([...given], [...expected]);
  if (hasOrder === needsOrder) return inside;
  const kind = isMap(given) ? "Map" : "Set";
  const difference: FormDifference = hasOrder
    ? {
        text: `an Ordered${kind} instead of a ${kind}`,
        remedy: `sort() and groupBy() give ordered collections, so add .to${kind}()`,
      }
    : {
        text: `a ${kind} instead of an Ordered${kind}`,
        remedy: `sort both collections if their order matters, and otherwise add .to${kind}() to the ordered one`,
        lacksOrder: true,
      };
  return joined([[difference], inside]);
}

function ofFields(given: object, expected: object): Differences {
  const [type, expectedType] = [given, expected].map((one) =>
    isRecord(one) ? recordTypeOf(one as never) : null,
  );
  // The type of a record may carry meaning, as in `Granted({ term })` and `Refused({ term })`.
  if (type !== null && expectedType !== null && type !== expectedType) return null;
  const [ours, theirs] = [given, expected].map(
    (one) => new Map(Object.entries(isRecord(one) ? one.toObject() : one)),
  );
  const names = [...new Set([...ours.keys(), ...theirs.keys()])];
  const own: FormDifference[] = names
    .filter((name) => ours.has(name) !== theirs.has(name))
    .map((name) => ({
      text: ours.has(name)
        ? `${name}: undefined instead of no such field`
        : `no field instead of ${name}: undefined`,
      remedy: "omit the field in both values, or use null",
    }));
  if (type !== expectedType) {
    const [has, needs] = [type, expectedType].map((one) =>
      one === null ? "a value object" : `the Record ${one.name}`,
    );
    own.unshift({ text: `${has} instead of ${needs}`, remedy: "use one type for both values" });
  }
  return joined([own, ...names.map((name) => formDifferences(ours.get(name), theirs.get(name)))]);
}
