/** Gets the results that a spec throws away (lint/discarded.ts), and refuses those that are a lost change. Each function returns the result. */
import { isCollection, isImmutable, isKeyed, isList, isRecord, isSet } from "immutable";
import { isValue } from "../../engine/identity/comparisons.ts";
import { haveSameContent, isObject } from "../../engine/identity/same.ts";
import { RuleError } from "../../spec/errors.ts";
import { State } from "../../spec/state.ts";
import { isValueObject } from "../../spec/value.ts";

/** A result that is stored in a variable and never read. `given`: the arguments of the call that are variables. */
export function unread<T>(result: T, given: readonly unknown[]): T {
  if (result instanceof State && !given.includes(result)) State.noteDiscarded(result);
  return result;
}

/** The result of any call. A function that returns a changed copy of its argument was called in vain. */
export function dropped<T>(result: T, given: readonly unknown[]): T {
  if (!isObject(result)) return result;
  if (isValue(result) && !given.includes(result) && given.some((one) => isChangedCopy(result, one))) refuse();
  return unread(result, given);
}

/** The result of a method such as `push`. `box` holds the object of the method; it is null where the result alone decides. */
export function droppedChange<T>(box: readonly unknown[] | null, result: T): T {
  if (!isObject(result)) return result;
  // Inside withMutations() a collection does change, and then it is no value.
  if (isImmutable(result) && isValue(result) && (box === null || isValue(box[0]))) refuse();
  return unread(result, box ?? []);
}

/** Stands around a function that is given to `forEach` by name. */
export function discarding(callback: unknown): unknown {
  if (typeof callback !== "function") return callback;
  return function (this: unknown, ...given: unknown[]): unknown {
    return unread(Reflect.apply(callback, this, given), given);
  };
}

function isChangedCopy(result: object, original: unknown): boolean {
  return isValue(original) && areAlike(result, original) && !haveSameContent(result, original);
}

function areAlike(a: object, b: object): boolean {
  if (isRecord(a)) return isRecord(b) && a.constructor === b.constructor;
  if (isCollection(a)) return isCollection(b) && [isList, isSet, isKeyed].every((is) => is(a) === is(b));
  return isValueObject(b) && String(Object.keys(a)) === String(Object.keys(b));
}

function refuse(): never {
  throw new RuleError(
    "changes a collection or record and throws the result away; they do not change, so return the new one or continue with it",
  );
}
