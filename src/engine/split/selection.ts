/**
 * Recognizes a parameter range such as `s.get(bag).keySeq()` without reading the collection, so that the action can be
 * evaluated for one key at a time. While `selecting` calls the range function, `keySeq` of a proxy returns a
 * placeholder. The function must return that placeholder as it is. Any other use of it throws a RuleError.
 */

import { RuleError } from "../../spec/errors.ts";
import { Scoped } from "../../spec/scoped.ts";

const isSelecting = new Scoped(false);

/** Maps each placeholder to the collection whose keys it stands for. */
const selections = new WeakMap<object, object>();

export function selecting<T>(range: () => T): T {
  return isSelecting.during(true, range);
}

export function keysOwner(value: unknown): object | undefined {
  return selections.get(value as object);
}

/** Returns a placeholder for the keys of a collection; undefined outside of `selecting`. */
export function keysOf(collection: object): object | undefined {
  if (!isSelecting.value) return undefined;
  const proxy = new Proxy({}, { get: refuse, has: refuse, ownKeys: refuse, getPrototypeOf: refuse });
  selections.set(proxy, collection);
  return proxy;
}

function refuse(): never {
  throw new RuleError("computes a parameter's values from a collection's keys; return the keys unchanged");
}
