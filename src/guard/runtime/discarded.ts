/** Gets the results that a spec throws away (lint/discarded.ts), and refuses those that are a lost change. Each function returns the result. */
import { isCollection, isImmutable, isKeyed, isList, isRecord, isSet } from "immutable";
import { currentAttempt, isValue } from "../../engine/identity/comparisons.ts";
import { haveSameContent, isObject } from "../../engine/identity/same.ts";
import { RuleError } from "../../spec/errors.ts";
import { State } from "../../spec/state/state.ts";
import { isValueObject } from "../../spec/values/value.ts";

/** The operands of a call whose result is checked. */
interface Box {
  /** Identifies the call in the bundle. */
  readonly site: number;
  readonly operands: unknown[];
  /** The box of the call in whose operands or body this call is. */
  readonly outer: Box | null;
}

let open: Box | null = null;

/** Begins such a call. The function that gets the result ends it. */
export function box(site: number, ...operands: unknown[]): Box {
  lastCopy = null;
  open = { site, operands, outer: open };
  return open;
}

export function put<T>(site: number, operand: T): T {
  // An exception that the operand caught leaves inner boxes open.
  while (open !== null && open.site !== site) open = open.outer;
  open?.operands.push(operand);
  return operand;
}

function closing(check: (operands: readonly unknown[], result: unknown) => void) {
  return <T>({ operands, outer }: Box, result: T): T => {
    open = outer;
    if (isObject(result)) check(operands, result);
    return result;
  };
}

let lastKept: unknown = null;

/** Gets a result that its function has also stored, as in `(next = next.set(x, 1))`. */
export function kept<T>(result: T): T {
  lastKept = result;
  return result;
}

let lastCopy: unknown = null;

/** Gets a result that its function has made with a method such as `push`, and has not stored. */
export function returnedCopy<T>(result: T): T {
  lastCopy = result;
  return result;
}

function isLostCopy(given: readonly unknown[], result: unknown): boolean {
  return (
    result === lastCopy &&
    result !== lastKept &&
    isImmutable(result) &&
    isValue(result) &&
    !given.includes(result)
  );
}

function checkState(given: readonly unknown[], result: unknown): void {
  if (result instanceof State && result !== lastKept && !given.includes(result)) State.noteDiscarded(result);
}

/** Behind `?.` the object of the method is unknown, and the operand is the name of the method. */
function checkChange([object]: readonly unknown[], result: unknown): void {
  if (Array.isArray(object)) return;
  // An array's `pop` and `shift` return an item.
  const isChanged = object === "pop" || object === "shift" ? isList(result) : isImmutable(result);
  if (typeof object === "string" && isChanged && isValue(result) && result !== lastKept) refuse();
  if (isLostCopy([], result)) refuse();
  // Inside withMutations() most methods change the collection, and return it.
  if (isImmutable(object) && isImmutable(result) && (isValue(object) || result !== object)) refuse();
  checkState([object], result);
}

/** For a result that is stored in a variable and never read. */
export const unread = closing(checkState);

/** For the result of any call. A function that returns a changed copy of its argument was called in vain. */
export const dropped = closing(checkDropped);

function checkDropped(given: readonly unknown[], result: unknown): void {
  const isNew = isValue(result) && result !== lastKept && !given.includes(result);
  if (isLostCopy(given, result) || (isNew && given.some((one) => isChangedCopy(result, one)))) refuse();
  checkState(given, result);
}

/** For the result of a method such as `push`. The operand is the object of the method, if that is known. */
export const droppedChange = closing(checkChange);

/** The same for a constant that is never read. A module may have such constants for other specs. */
export const unreadChange = closing((operands, result) =>
  currentAttempt() !== null && isValue(operands[0])
    ? checkChange(operands, result)
    : checkState(operands, result),
);

/** Stands around a function that is given to `forEach` by name. */
export function discarding(callback: unknown): unknown {
  if (typeof callback !== "function") return callback;
  return function (this: unknown, ...given: unknown[]): unknown {
    lastCopy = null;
    const result: unknown = Reflect.apply(callback, this, given);
    checkDropped(given, result);
    return result;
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
