/**
 * Equality by content: two values are the same if they have the same encoding. Unlike Immutable's `is`, it tells record
 * types apart, and a List from a Stack. It stops at the first difference, and never depends on set order.
 */

import {
  type Collection,
  Map as ImmutableMap,
  type Record as ImmutableRecord,
  isCollection,
  isIndexed,
  isKeyed,
  isOrdered,
  isRecord,
  isSeq,
  isStack,
} from "immutable";
import { RuleError } from "../../spec/errors.ts";
import { Scoped } from "../../spec/scoped.ts";
import { isId } from "../../spec/values/ids.ts";
import { recordTypeOf } from "../../spec/values/record-types.ts";
import { areIdSets, haveSameIds } from "../../spec/values/unordered.ts";
import { isValueObject } from "../../spec/values/value.ts";
import { proxyOf } from "../evaluation/record-proxy.ts";
import { sameByChanges } from "../split/collection-proxy.ts";
import { noteOtherKind, refuseVariable } from "./mismatches.ts";

type AnyRecord = ImmutableRecord<Record<string, unknown>>;
type AnyCollection = Collection<unknown, unknown>;
type Equality = (a: unknown, b: unknown) => boolean;

/**
 * Lets the engine's own look-ups bypass the guard against equal keys of different types (patches/mistaken-keys.ts).
 * Code that sets it must itself compare the types of the keys that it finds.
 */
export const allowsMistakenKeys = new Scoped(false);

export const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

/** Whether a value is a record, a collection or a value object, which a state stores by content. */
export function isCompound(value: unknown): value is object {
  if (!isObject(value) || isId(value)) return false;
  return isRecord(value) || (isCollection(value) ? !isSeq(value) : isValueObject(value));
}

/** Whether two values have the same content. Objects that no state can hold are compared by identity. */
export function haveSameContent(a: unknown, b: unknown): boolean {
  return a === b || (isCompound(a) && isCompound(b) && compare(a, b, haveSameContent));
}

/**
 * Whether two values have the same content: `same(me.accepted, NONE)`. Use it in place of `===` for records,
 * collections and value objects. It reads only the fields that it needs. Records of different types are never the same.
 *
 * Plain objects and arrays are refused, but a set of ids is compared by its members: `same(votes, nodes.filter(isUp))`.
 * Values of different kinds, such as a Set and a List, are never the same. If their contents are equal, the check gets a note.
 *
 * A state does not preserve object identity. So `===`, `switch`, `array.includes` and a native Set give these answers:
 *
 * - false if the contents differ;
 * - true for an unchanged variable, as in `before.get(x) === after.get(x)`;
 * - true after an update that leaves the content equal, as in `a.set("term", a.term) === a`;
 * - both answers for other equal contents. dscheck tries each, and refuses the spec if the function's result differs.
 */
export function same(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (isCompound(a) && isCompound(b)) return compare(a, b, same) || noteOtherKind(a, b, "same");
  refuseVariable(a, "same");
  refuseVariable(b, "same");
  if (!isObject(a) || !isObject(b) || isId(a) || isId(b)) return false;
  if (areIdSets(a, b)) return haveSameIds(a, b);
  throw new RuleError(
    "calls same() with an array, a plain object or a lazy sequence, which never equals a value in a state; use value({ ... }), List(...) or Set(...)",
  );
}

function compare(a: object, b: object, areSame: Equality): boolean {
  if (isRecord(a) || isRecord(b))
    return isRecord(a) && isRecord(b) && compareRecords(a as never, b as never, areSame);
  if (isCollection(a) && isCollection(b))
    return (
      sameByChanges(a, b, areSame) ?? allowsMistakenKeys.during(true, () => compareCollections(a, b, areSame))
    );
  if (!isValueObject(a) || !isValueObject(b)) return false;
  const fields = Object.keys(a);
  return (
    fields.length === Object.keys(b).length &&
    fields.every((field) => Object.hasOwn(b, field) && areSame(a[field], b[field]))
  );
}

/** If both records are proxies of one stored record, only the fields that either has changed are read. */
function compareRecords(a: AnyRecord, b: AnyRecord, areSame: Equality): boolean {
  const [ofA, ofB] = [proxyOf(a), proxyOf(b)];
  const type = ofA?.type ?? recordTypeOf(a as never);
  if (type !== (ofB?.type ?? recordTypeOf(b as never))) return false;
  const haveOneBase = ofA !== undefined && ofA.reader === ofB?.reader && ofA.slot === ofB.slot;
  return type.fields.every(
    (field) =>
      (haveOneBase && ofA.positionOfChange(field) < 0 && ofB.positionOfChange(field) < 0) ||
      areSame(a.get(field), b.get(field)),
  );
}

function compareCollections(a: AnyCollection, b: AnyCollection, areSame: Equality): boolean {
  if ([isKeyed, isIndexed, isStack].some((test) => test(a) !== test(b))) return false;
  if (a.count() !== b.count()) return false;
  if (isOrdered(a as unknown) !== isOrdered(b as unknown)) return false;
  if (isOrdered(b as unknown)) {
    const theirs = b.entries();
    return a.every((item, key) => {
      const [theirKey, theirItem] = theirs.next().value!;
      return areSame(key, theirKey) && areSame(item, theirItem);
    });
  }
  const [isMap, keys] = [isKeyed(a as unknown), storedKeys(b)];
  return a.every(
    (item, key) => keys.has(key) && areSame(key, keys.get(key)) && (!isMap || areSame(item, b.get(key))),
  );
}

/** Maps each key (or Set member) to itself, so that an equal key finds the very object that the collection holds. */
export function storedKeys(collection: AnyCollection): ImmutableMap<unknown, unknown> {
  return ImmutableMap<unknown, unknown>().withMutations((keys) => {
    collection.every((_, key) => keys.set(key, key) === keys);
  });
}
