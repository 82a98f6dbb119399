/**
 * Checks the results that a spec discards (lint/discarded.ts). Throws if a result is an updated copy of an immutable
 * value, because the update is then lost. Each hook returns the result unchanged.
 */
import { isCollection, isImmutable, isKeyed, isList, isRecord, isSet, isStack } from "immutable";
import { specScope } from "../../base/spec-scope.ts";
import { currentAttempt, isValue } from "../../engine/identity/comparisons.ts";
import { haveSameContent, isObject } from "../../engine/identity/same.ts";
import { RuleError } from "../../spec/errors.ts";
import { allOf, everyStateIn } from "../../spec/state/outcomes.ts";
import { type Outcome, State } from "../../spec/state/state.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import { isValueObject } from "../../spec/values/value.ts";

/** The operands of a call whose result is checked. */
interface Box {
  /** Identifies the call in the bundle. */
  readonly site: number;
  readonly operands: unknown[];
  /** The box of the enclosing checked call, or null. */
  readonly outer: Box | null;
}

const open = specScope.variable<Box | null>(null);

/** Starts to collect the operands of a call whose result is unused. The hook that receives the result stops it. */
export function box(site: number, ...operands: unknown[]): Box {
  lastCopy.value = null;
  open.value = { site, operands, outer: open.value };
  return open.value;
}

export function put<T>(site: number, operand: T): T {
  // Skip the boxes of inner calls that never finished, because they threw and the operand caught the exception.
  while (open.value !== null && open.value.site !== site) open.value = open.value.outer;
  open.value?.operands.push(operand);
  return operand;
}

function closing(check: (operands: readonly unknown[], result: unknown) => void) {
  return <T>({ operands, outer }: Box, result: T): T => {
    open.value = outer;
    if (isObject(result)) check(operands, result);
    return result;
  };
}

const lastKept = specScope.variable<unknown>(null);

/** Records a return value that was also stored, as in `return (next = next.set(x, 1))`. The caller may discard it. */
export function kept<T>(result: T): T {
  lastKept.value = result;
  return result;
}

/** Gets the operand of `void`, or the result of a dry run. Both drop a state on purpose. */
export function voided(given: unknown): unknown {
  const isSeveral = given instanceof Unordered || isList(given) || isSet(given);
  const outcome = isSeveral ? allOf(given as Outcome) : (given as Outcome);
  for (const state of everyStateIn(outcome)) State.sourceOfReturned(state);
  return given;
}

const lastCopy = specScope.variable<unknown>(null);

/** Records a return value that was made by a method such as `push` and was not stored. The caller must use it. */
export function returnedCopy<T>(method: string, result: T): T {
  if (isCopyBy(method, result)) lastCopy.value = result;
  return result;
}

/** An array's `pop` and `shift` may return an immutable item, so for them only a List or Stack counts as a copy. */
function isCopyBy(method: string, result: unknown): boolean {
  return method === "pop" || method === "shift" ? isList(result) || isStack(result) : isImmutable(result);
}

function isLostCopy(given: readonly unknown[], result: unknown): boolean {
  return result === lastCopy.value && result !== lastKept.value && isValue(result) && !given.includes(result);
}

function checkState(given: readonly unknown[], result: unknown): void {
  if (result instanceof State && result !== lastKept.value && !given.includes(result))
    State.noteDiscarded(result);
}

/** Checks the result of a method such as `push`. The operand is the receiver; in a `?.` chain, the method's name. */
function checkChange([object]: readonly unknown[], result: unknown): void {
  if (Array.isArray(object)) return;
  if (typeof object === "string" && isCopyBy(object, result) && isValue(result) && result !== lastKept.value)
    refuse();
  if (isLostCopy([], result)) refuse();
  // Allow a mutable collection that returns itself, as most methods do inside withMutations().
  if (isImmutable(object) && isImmutable(result) && (isValue(object) || result !== object)) refuse();
  checkState([object], result);
}

/** Checks a result that is stored in a variable and never read. */
export const unread = closing(checkState);

/** Checks the discarded result of any call. Refuses it if it is a changed copy of an argument. */
export const dropped = closing(checkDropped);

function checkDropped(given: readonly unknown[], result: unknown): void {
  const isNew = isValue(result) && result !== lastKept.value && !given.includes(result);
  if (isLostCopy(given, result) || (isNew && given.some((one) => isChangedCopy(result, one)))) refuse();
  checkState(given, result);
}

/** Checks the discarded result of a method such as `push`. The operand is the method's object, if that is known. */
export const droppedChange = closing(checkChange);

/**
 * Checks `const x = list.push(1)`, where `x` is never read. Outside evaluations an unused copy of a collection or
 * record is allowed, because another spec may use the constant.
 */
export const unreadChange = closing((operands, result) =>
  currentAttempt() !== null && isValue(operands[0])
    ? checkChange(operands, result)
    : checkState(operands, result),
);

/** Wraps a function that is passed to `forEach` by name, and checks its discarded results. */
export function discarding(callback: unknown): unknown {
  if (typeof callback !== "function") return callback;
  return function (this: unknown, ...given: unknown[]): unknown {
    lastCopy.value = null;
    const result: unknown = Reflect.apply(callback, this, given);
    // The last argument of forEach is the collection itself, which most callbacks do not take.
    checkDropped(given.slice(0, Math.max(1, callback.length)), result);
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
    "updates a collection or record and discards the result; these values are immutable, so return or use the updated copy (to discard it on purpose, write void before the call)",
  );
}
