/**
 * Lets the range `s.get(bag).keySeq()` be evaluated for one key, without reading the others. During `selecting`,
 * `keySeq` of a proxy returns a placeholder. The range may only return it; any other use throws a RuleError.
 */
import { RuleError } from "../../spec/errors.ts";

let isSelecting = false;

/** Maps each placeholder to the collection whose keys it stands for. */
const selections = new WeakMap<object, object>();

export function selecting<T>(range: () => T): T {
  isSelecting = true;
  try {
    return range();
  } finally {
    isSelecting = false;
  }
}

export function keysOwner(value: unknown): object | undefined {
  return selections.get(value as object);
}

/** Returns a placeholder for the keys of a collection; undefined outside of `selecting`. */
export function keysOf(collection: object): object | undefined {
  if (!isSelecting) return undefined;
  const proxy = new Proxy({}, { get: refuse, has: refuse, ownKeys: refuse, getPrototypeOf: refuse });
  selections.set(proxy, collection);
  return proxy;
}

function refuse(): never {
  throw new RuleError("computes a parameter's values from a collection's keys; return the keys unchanged");
}
