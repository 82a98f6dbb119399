/**
 * Evaluates the range `s.get(bag).keySeq()` for one key, without reading the others.
 *
 * While `selecting` runs, `keySeq` of a view returns a stand-in. The range can return it; any other use ends the split search.
 */
import { RuleError } from "../../spec/errors.ts";

let isSelecting = false;

/** The collection whose keys each stand-in stands for. */
const selections = new WeakMap<object, object>();

export function selecting<T>(range: () => T): T {
  isSelecting = true;
  try {
    return range();
  } finally {
    isSelecting = false;
  }
}

/** Returns the collection of which a value stands for the keys. */
export function keysOwner(value: unknown): object | undefined {
  return selections.get(value as object);
}

/** Returns a stand-in for the keys of a collection; undefined unless a range is evaluated for one member. */
export function keysOf(collection: object): object | undefined {
  if (!isSelecting) return undefined;
  const proxy = new Proxy({}, { get: refuse, has: refuse, ownKeys: refuse, getPrototypeOf: refuse });
  selections.set(proxy, collection);
  return proxy;
}

function refuse(): never {
  throw new RuleError("has a range that does more with the keys of a collection than to return them");
}
