/**
 * Notes reads that are silently undefined (lint/missing-members.ts). They are no errors, because a value may have
 * several types, as in `key[0] === "/"` for a string or a List. Each hook gets the object of a member expression. It
 * returns most objects unchanged, and the suspect ones behind a proxy that sees the member's name.
 */
import { Collection, isKeyed, isList, isSet } from "immutable";
import { isProbe } from "../../spec/did-you-mean.ts";
import { RuleError } from "../../spec/errors.ts";
import { note } from "../../spec/notes.ts";
import { ModelValue } from "../../spec/values/ids.ts";

function kindOf(collection: object): string {
  if (isList(collection)) return "List";
  if (isSet(collection)) return "Set";
  return isKeyed(collection) ? "Map" : "sequence";
}

/** Whether a key asks for the contents of a collection. Generic code may look for other properties on any object. */
function asksForContents(collection: object, key: string): boolean {
  if (key in collection || isProbe(key)) return false;
  return isKeyed(collection) || isSet(collection) || /^(length|-?\d+)$/.test(key);
}

const AS_ARRAY: ProxyHandler<object> = {
  get(collection, key) {
    const found: unknown = Reflect.get(collection, key);
    if (found !== undefined || typeof key === "symbol" || !asksForContents(collection, key)) return found;
    const getter = isSet(collection) ? "has(...)" : "get(...)";
    const [member, remedy] = key === "length" ? [key, "size"] : [`[${key}]`, getter];
    note(
      "undefined",
      `${kindOf(collection)}.${key === "length" ? key : "index"}`,
      `The spec reads ${member} of an Immutable.js ${kindOf(collection)}, which is always undefined; use ${remedy}`,
    );
    return undefined;
  },
  set(collection, key, value) {
    if (typeof key === "symbol" || !asksForContents(collection, key))
      return Reflect.set(collection, key, value);
    throw new RuleError(
      `assigns to ${key === "length" ? key : `[${key}]`} of an Immutable.js ${kindOf(collection)}, which does not change its contents; use the result of a method such as set(), add() or take()`,
    );
  },
};

/** Wraps the `x` of `x.length` and `x[k]`. */
export function indexed(given: unknown): unknown {
  return given instanceof Collection ? new Proxy(given, AS_ARRAY) : given;
}

const AS_ORDERED_ID: ProxyHandler<ModelValue> = {
  get(id, key) {
    if (key === "name" || key === "number")
      note(
        "undefined",
        `${id.set}.${key}`,
        `The spec reads the ${key} of a model value of ${id.set}, which is always undefined, because members of a scalarset are interchangeable. Compare ids only with ===, or declare ${id.set} with m.orderedIds()`,
      );
    return Reflect.get(id, key);
  },
};

/** Wraps the `x` of `x.name` and `x.number`. */
export function named(given: unknown): unknown {
  return given instanceof ModelValue ? new Proxy(given, AS_ORDERED_ID) : given;
}
