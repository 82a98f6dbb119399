/**
 * Value objects: plain fields with equality by content.
 *
 * An object literal is compared by identity, which a spec never intends. `value({...})` returns a frozen object with
 * the same fields and Immutable's value protocol, so that `is`, Sets and Maps compare the fields. Literals are refused
 * as parts of a state, except as messages given to `send`.
 */
import { hash, is, isImmutable, type ValueObject } from "immutable";
import { didYouMean, isProbe } from "../did-you-mean.ts";
import { RuleError } from "../errors.ts";
import { hasWord, isOptional } from "../source-facts.ts";
import { fieldNamesOf } from "./field-names.ts";
import { areIdsNamed } from "./ids.ts";
import { refuseMistake } from "./mistakes.ts";

/** Reading this key of a value object or record returns that object. */
export const SELF = Symbol("the object itself");

const PROTOTYPE: ValueObject = Object.freeze(
  Object.create(null, {
    [SELF]: {
      get(this: object): object {
        return this;
      },
    },
    equals: {
      value(this: Record<string, unknown>, other: unknown): boolean {
        if (this === other) return true;
        if (isPlainObject(other) && is(this, value(other)))
          throw new RuleError(
            "calls equals() with an object literal, which never equals a value object; use value({ ... })",
          );
        if (!isValueObject(other)) return false;
        const keys = Object.keys(this);
        const theirs = other as unknown as Record<string, unknown>;
        return (
          keys.length === Object.keys(theirs).length &&
          keys.every((key) => Object.hasOwn(theirs, key) && is(this[key], theirs[key]))
        );
      },
    },
    hashCode: {
      value(this: Record<string, unknown>): number {
        let sum = 0;
        for (const key of Object.keys(this))
          sum = (sum + Math.imul(hash(key) ^ 0x2f, hash(this[key]) | 1)) | 0;
        return sum;
      },
    },
    toString: {
      value(): string {
        return "[value object]";
      },
    },
    // All value objects have the same text, so `==` and `<` would treat them all as equal.
    [Symbol.toPrimitive]: {
      value(hint: string): string {
        if (areIdsNamed()) return "[value object]";
        const use =
          hint === "number" ? "with <, or as a number" : hint === "string" ? "as a string" : "with + or ==";
        throw new RuleError(
          `uses a value({ ... }) object ${use}; use one of its fields, or compare with is() or equals()`,
        );
      },
    },
  }),
);

/** The name of a field that is part of a state, but that traces and messages omit. */
export const HIDDEN = "#hidden";

/** The fields of `T`, frozen, with equality by content. */
export type Value<T extends object> = Readonly<T> & ValueObject;

/**
 * Makes a value object: a small immutable object that a state can hold. Equal fields make equal value objects.
 * @example
 * const log = List([value({ term: 1, command: "x" })]);
 */
export function value<T extends object>(fields: T): Value<T> {
  if (isValueObject(fields)) return fields as Value<T>;
  if (isImmutable(fields))
    throw new RuleError("calls value() on a record or collection, which needs no wrapper; remove value()");
  if (typeof fields === "object" && fields !== null && !isPlainObject(fields) && needsClass(fields))
    refuseMistake(
      `calls value() with an instance of ${fields.constructor?.name}, but a value keeps neither a class nor methods; pass a plain object, with a field such as "type"`,
    );
  // Sort the fields as decoding does, so that JSON.stringify and Object.values agree for new and decoded values.
  const made = unfinishedValue();
  for (const name of fieldNamesOf(fields ?? {})) made[name] = undefined;
  return Object.freeze(Object.assign(made, fields)) as Value<T>;
}

/** Whether an instance has more than its fields: methods, a base class, or a class that the spec tests with `instanceof`. */
function needsClass(instance: object): boolean {
  const prototype: object = Object.getPrototypeOf(instance);
  const hasMembers = Reflect.ownKeys(prototype).length > 1 || !isPlainObject(prototype);
  return hasMembers || hasWord(`instanceof ${prototype.constructor?.name}`);
}

/** Returns a value object with some fields changed: `changed(entry, { term: 3 })`. */
export function changed<T extends object>(old: T, fields: Partial<NoInfer<T>>): Value<T> {
  if (isImmutable(old))
    throw new RuleError("calls changed() with a record or collection; use its merge({ ... }) method instead");
  const unknown = Object.keys(fields ?? {}).find((name) => !(name in Object(old)) && !isOptional(name));
  if (unknown !== undefined)
    refuseMistake(
      `calls changed() with the unknown field ${unknown}${didYouMean(unknown, Object.keys(old ?? {}), "; to add a field, write value({ ...old, field })")}`,
    );
  return value({ ...old, ...fields });
}

/** Returns an object that is a value object once its fields are assigned and it is frozen. */
export function unfinishedValue(): Record<string, unknown> {
  return Object.create(PROTOTYPE);
}

export function isValueObject(candidate: unknown): candidate is Value<Record<string, unknown>> {
  return (
    typeof candidate === "object" && candidate !== null && Object.getPrototypeOf(candidate) === PROTOTYPE
  );
}

export function isPlainObject(candidate: unknown): candidate is Record<string, unknown> {
  if (typeof candidate !== "object" || candidate === null) return false;
  const prototype = Object.getPrototypeOf(candidate);
  return prototype === Object.prototype || prototype === null || prototype === ARGUMENTS;
}

/** The prototype of the argument object of a spec's function. It makes reading an unknown name throw. */
const ARGUMENTS: object = new Proxy(Object.prototype, {
  get(target, name, given) {
    if (typeof name === "symbol" || name in target || isProbe(name)) return Reflect.get(target, name, given);
    // Immutable.js reads `size` and `length` to detect a collection, as in `Entry(given)`.
    if (name === "size" || name === "length" || isOptional(name)) return;
    throw new RuleError(
      `reads ${name}, which is not one of its parameters${didYouMean(name, Object.keys(given))}`,
    );
  },
});

/** Returns the argument object for a function of a spec. Reading a field that it does not have throws. */
export function argumentsOf(fields: Readonly<Record<string, unknown>>): Record<string, unknown> {
  // Use a literal, because assigning the fields would go through the prototype's proxy, six times slower.
  return { __proto__: ARGUMENTS, ...fields };
}

/** Like `argumentsOf`, with one more field. */
export function argumentsWith(
  fields: Readonly<Record<string, unknown>>,
  name: string,
  given: unknown,
): Record<string, unknown> {
  return { __proto__: ARGUMENTS, ...fields, [name]: given };
}
