/** Gets the results that a spec throws away (lint/discarded.ts), and refuses those that are a lost change. Each function returns the result. */
import { isCollection, isImmutable, isKeyed, isList, isRecord, isSet } from "immutable";
import { currentAttempt, isValue } from "../../engine/identity/comparisons.ts";
import { haveSameContent, isObject } from "../../engine/identity/same.ts";
import { RuleError } from "../../spec/errors.ts";
import { State } from "../../spec/state.ts";
import { isValueObject } from "../../spec/value.ts";

export function put(box: unknown[], at: number, operand: unknown): unknown[] {
  box[at] = operand;
  return box;
}

let lastKept: unknown = null;

/** Gets a result that its function has also stored, as in `(next = next.set(x, 1))`. */
export function kept<T>(result: T): T {
  lastKept = result;
  return result;
}

/** A result that is stored in a variable and never read. `given`: arguments of the call. */
export function unread<T>(given: readonly unknown[], result: T): T {
  if (result instanceof State && result !== lastKept && !given.includes(result)) State.noteDiscarded(result);
  return result;
}

/** The result of any call. A function that returns a changed copy of its argument was called in vain. */
export function dropped<T>(given: readonly unknown[], result: T): T {
  if (!isObject(result) || result === lastKept) return result;
  if (isValue(result) && !given.includes(result) && given.some((one) => isChangedCopy(result, one))) refuse();
  return unread(given, result);
}

/** The result of a method such as `push`, after the object of the method if that is known. */
export function droppedChange<T>([object]: readonly unknown[], result: T): T {
  if (!isObject(result) || Array.isArray(object)) return result;
  // Inside withMutations() most methods change the collection, and return it.
  if (isImmutable(object) && isImmutable(result) && (isValue(object) || result !== object)) refuse();
  return unread([object], result);
}

/** The same for a constant that is never read. A module may have such constants for other specs. */
export function unreadChange<T>(box: readonly unknown[], result: T): T {
  return currentAttempt() === null || !isValue(box[0]) ? unread(box, result) : droppedChange(box, result);
}

/** Stands around a function that is given to `forEach` by name. */
export function discarding(callback: unknown): unknown {
  if (typeof callback !== "function") return callback;
  return function (this: unknown, ...given: unknown[]): unknown {
    return unread(given, Reflect.apply(callback, this, given));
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
    "changes a collection or record and throws the result away; they do not change, so return the new one or continue with it (void f() discards on purpose)",
  );
}
