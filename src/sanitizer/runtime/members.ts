/**
 * Refuses reads that JavaScript answers silently with `undefined`, or with a method (lint/members.ts). Only the values of
 * a state are checked, and only during an evaluation.
 */
import { Collection, isKeyed, isList, isRecord, isSet, Record } from "immutable";
import { currentAttempt } from "../../engine/identity/comparisons.ts";
import { isNear, isProbe, nearestName } from "../../spec/did-you-mean.ts";
import { RuleError } from "../../spec/errors.ts";
import { isOptional } from "../../spec/source-facts.ts";
import { ModelValue } from "../../spec/values/ids.ts";
import { refuseMistake } from "../../spec/values/mistakes.ts";
import { fieldsOfRecord } from "../../spec/values/record-types.ts";
import { isValueObject, SELF } from "../../spec/values/value.ts";

export { SELF };

// A destructuring pattern gets its object through this key.
Object.defineProperty(Record.prototype, SELF, {
  get(this: object): object {
    return this;
  },
  configurable: true,
});

/**
 * How much a read relies on its member. `optional`: the code expects `undefined`. `tested`: the code only tests a field
 * that some object has, so the field may be absent unless it seems misspelt.
 */
type Need = "required" | "tested" | "optional";

/** Gets `found`, which is the value of `object.name`, and returns it. */
export function member(object: unknown, found: unknown, name: string, need: Need): unknown {
  if (found === undefined || typeof found === "function") checkMember(object, found, name, need);
  return found;
}

/** Wraps the `x` of `x.name` in an optional chain, which `member` would end. */
export function owner(object: unknown, name: string, need: Need): unknown {
  if (object instanceof Collection || isRecord(object) || isValueObject(object))
    member(object, Reflect.get(object, name), name, need);
  return object;
}

function checkMember(object: unknown, found: unknown, name: string, need: Need): void {
  if (currentAttempt() === null) return;
  if (found !== undefined) {
    const isMethod = object instanceof Collection || (isRecord(object) && !object.has(name));
    if (isMethod && name !== "constructor")
      refuseMistake(`uses the method ${name} without calling it; write ${name}()`);
  } else if (need === "optional") return;
  else if (object instanceof Collection) {
    if (need === "required" || name === "length") refuseContents(object, name);
  } else if (object instanceof ModelValue) {
    if (name === "name" || name === "number")
      refuseMistake(
        `reads the ${name} of a model value of ${object.set}, which is always undefined, because members of a scalarset are interchangeable. Compare ids only with ===, or declare ${object.set} with m.orderedIds()`,
      );
  } else if (isRecord(object) || isValueObject(object)) checkField(object, name, need);
}

function checkField(object: object, name: string, need: Need): void {
  if (name in object || isProbe(name) || isOptional(name)) return;
  const fields = isRecord(object) ? fieldsOfRecord(object) : Object.keys(object);
  if (need === "tested" && !fields.some((field) => isNear(field, name))) return;
  const nearest = nearestName(name, fields);
  const remedy = nearest === null ? "if the field is optional, read it with ??" : `did you mean ${nearest}?`;
  const kind = isRecord(object) ? `the record ${Record.getDescriptiveName(object)}` : "a value";
  refuseMistake(`reads the unknown field ${name} of ${kind} with the fields ${fields.join(", ")}; ${remedy}`);
}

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

function refuseContents(collection: object, key: string): void {
  if (!asksForContents(collection, key) || currentAttempt() === null) return;
  const getter = isSet(collection) ? "has(...)" : "get(...)";
  const [read, remedy] = key === "length" ? [key, "size"] : [`[${key}]`, getter];
  refuseMistake(
    `reads ${read} of an Immutable.js ${kindOf(collection)}, which is always undefined; use ${remedy}`,
  );
}

const AS_ARRAY: ProxyHandler<object> = {
  get(collection, key) {
    const found: unknown = Reflect.get(collection, key);
    if (found === undefined && typeof key === "string") refuseContents(collection, key);
    return found;
  },
  set(collection, key, value) {
    if (typeof key === "symbol" || !asksForContents(collection, key))
      return Reflect.set(collection, key, value);
    throw new RuleError(
      `assigns to ${key === "length" ? key : `[${key}]`} of an Immutable.js ${kindOf(collection)}, which does not change its contents; use the result of a method such as set(), add() or take()`,
    );
  },
};

/** Wraps the `x` of `x[k]`. */
export function indexed(given: unknown): unknown {
  return given instanceof Collection ? new Proxy(given, AS_ARRAY) : given;
}
