/**
 * Refuses two uses of values whose result depends on how dscheck stores them: comparing a value with an equal object or array
 * literal, as after `s.send(net, STOP)`, and listing the properties of an immutable collection or record.
 */
import { is as areEqual, isImmutable, isList, List } from "immutable";
import { currentAttempt } from "../../engine/identity/comparisons.ts";
import { haveSameContent } from "../../engine/identity/same.ts";
import { RuleError } from "../../spec/errors.ts";
import { Unordered } from "../../spec/unordered.ts";
import { isPlainObject, isValueObject, value } from "../../spec/value.ts";

function isLiteralOf(stored: unknown, literal: unknown): boolean {
  if (isValueObject(stored)) return isPlainObject(literal) && haveSameContent(stored, value(literal));
  const isArray = Array.isArray(literal) && !(literal instanceof Unordered);
  return isArray && isList(stored) && haveSameContent(stored, List(literal));
}

/** Call this for two objects that were found to differ. */
export function refuseLookalikes(a: unknown, b: unknown): false {
  if (currentAttempt() !== null && (isLiteralOf(a, b) || isLiteralOf(b, a)))
    throw new RuleError(
      "compares a value with an object or array literal of the same content, which is always false; write the literal as value({ ... }) or List([...]), and compare with same(a, b)",
    );
  return false;
}

/** Stands for `is` of Immutable.js in a bundle. */
export function is(a: unknown, b: unknown): boolean {
  return areEqual(a, b) || (typeof a === "object" && typeof b === "object" && refuseLookalikes(a, b));
}

/** Stands for `Object.keys`, `values` or `entries`. Packages that compare or copy deeply call these too. */
export function listing(name: "keys" | "values" | "entries"): (object: object) => unknown[] {
  const list = Object[name] as (object: object) => unknown[];
  return (object) => {
    if (isImmutable(object) && currentAttempt() !== null)
      throw new RuleError(
        `calls Object.${name}() on a collection or record, which gives the internals of Immutable.js; call toObject() or toArray() first, or compare with same(a, b)`,
      );
    return list(object);
  };
}
