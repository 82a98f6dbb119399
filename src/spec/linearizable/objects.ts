/** Sequential objects: the behaviour that `m.linearizable` compares the clients' operations with. */

import { Map as ImmutableMap, is, isRecord } from "immutable";
import { RuleError } from "../errors.ts";
import { recordTypeOf } from "../values/record-types.ts";
import { show } from "../values/show.ts";

/** An object that executes one operation at a time. Its values, operations and results are state values. */
export interface SequentialObject<T, Operation, Result> {
  readonly initial: T;
  /** Returns the next value of the object, and the result of the operation. */
  readonly apply: (value: T, operation: Operation) => readonly [next: T, result: Result];
  /** Whether an operation never changes the value. Such an operation is forgotten if it times out, to save states. */
  readonly isReadOnly?: (operation: Operation) => boolean;
}

/** A sequential object whose operations may have to wait, such as a lock, or a queue with a blocking `take`. */
export interface BlockingObject<T, Operation, Result>
  extends Omit<SequentialObject<T, Operation, Result>, "apply"> {
  /** Returns null or false if the operation cannot take effect on this value. A failed `assert` means the same. */
  readonly apply: (value: T, operation: Operation) => readonly [next: T, result: Result] | null | false;
}

/** A `read` returns the value, and a `write` returns "ok". A `cas` (compare-and-set) returns whether it wrote. */
export type RegisterOperation<T> =
  | { readonly type: "read" }
  | { readonly type: "write"; readonly value: T }
  | { readonly type: "cas"; readonly expected: T; readonly value: T };

/** An operation on one key of a key-value store. */
export type KeyValueOperation<Key, T> = RegisterOperation<T | null> & { readonly key: Key };

const isReadOnly = ({ type }: RegisterOperation<unknown>): boolean => type === "read";

/** The `apply` functions of this file's objects. */
const builtIn = new WeakSet<object>();

function asBuiltIn<T, Operation, Result>(
  object: NoInfer<SequentialObject<T, Operation, Result>>,
): SequentialObject<T, Operation, Result> {
  builtIn.add(object.apply);
  return object;
}

/** Whether an object has only this file's functions. They are pure, and only store values and test their equality. */
export function isBuiltIn(object: { readonly apply: object; readonly isReadOnly?: object }): boolean {
  return builtIn.has(object.apply) && object.isReadOnly === isReadOnly;
}

/**
 * Returns a register. A `read` returns the value, a `write` returns "ok", and a `cas` returns whether it wrote.
 * The unused fields of an operation may be null, or have the default of their Record.
 */
export function register<T = unknown>(
  initial: NoInfer<T>,
): SequentialObject<T, RegisterOperation<T>, T | "ok" | boolean> {
  return asBuiltIn({
    initial,
    apply: (value, operation) => applyToRegister(value, operation, []),
    isReadOnly,
  });
}

/** Returns a store with a register for each `key`. A key that is absent has the value null. */
export function keyValueStore<Key = unknown, T = unknown>(): SequentialObject<
  ImmutableMap<Key, T>,
  KeyValueOperation<Key, T>,
  T | null | "ok" | boolean
> {
  return asBuiltIn({
    initial: ImmutableMap(),
    apply(store, operation) {
      const [next, result] = applyToRegister(store.get(operation?.key, null), operation, ["key"]);
      return [next === null ? store.delete(operation.key) : store.set(operation.key, next), result];
    },
    isReadOnly,
  });
}

const FIELDS = new Map([
  ["read", []],
  ["write", ["value"]],
  ["cas", ["expected", "value"]],
]);

/** Whether an operation sets exactly the `wanted` fields. Others may be null, or have the default of their Record. */
function hasFields(operation: object, wanted: readonly string[]): boolean {
  const fields: Record<string, unknown> = isRecord(operation) ? operation.toObject() : { ...operation };
  const defaults = isRecord(operation) ? recordTypeOf(operation as never).sample.toObject() : {};
  const isUnset = (name: string): boolean => fields[name] == null || is(fields[name], defaults[name]);
  return (
    wanted.every((name) => fields[name] !== undefined) &&
    Object.keys(fields).every((name) => wanted.includes(name) || isUnset(name))
  );
}

function applyToRegister<T>(
  value: T,
  operation: RegisterOperation<T>,
  address: readonly string[],
): [T, T | "ok" | boolean] {
  // A spec is loaded without type checking. A register that ignored a `key` would check the wrong object.
  const own = FIELDS.get(operation?.type);
  if (own === undefined || !hasFields(operation, ["type", ...address, ...own])) {
    const forms = [...FIELDS].map(([type, fields]) => [`type: "${type}"`, ...address, ...fields].join(", "));
    throw new RuleError(`got the operation ${show(operation)}; use { ${forms.join(" }, { ")} }`);
  }
  if (operation.type === "read") return [value, value];
  if (operation.type === "write") return [operation.value, "ok"];
  return is(value, operation.expected) ? [operation.value, true] : [value, false];
}
