/**
 * Makes a note for a condition that probably never varies (lint/constant-conditions.ts). Correct code can look the same,
 * so nothing is refused. Each hook returns its first argument.
 */
import { Collection, Record } from "immutable";
import { note } from "../../spec/notes.ts";

/** Wraps the `x` of a condition `x.name`. Only collections and records count, because other objects may hold callbacks. */
export function tested(given: unknown, name: string): unknown {
  if ((given instanceof Collection || given instanceof Record) && isMethod(given, name))
    note(
      "uncalled",
      name,
      `a condition tests the method ${name} without calling it, so it never varies; did you mean ${name}()? If not, use typeof`,
    );
  return given;
}

/** Runs no getter, because a getter may have effects. */
function isMethod(owner: object | null, name: string): boolean {
  if (owner === null) return false;
  const member = Object.getOwnPropertyDescriptor(owner, name);
  return member === undefined
    ? isMethod(Object.getPrototypeOf(owner), name)
    : typeof member.value === "function";
}

/** Wraps a field or variable that is compared with `undefined`. */
export function notNull(given: unknown, name: string): unknown {
  if (given === null)
    note(
      "absent",
      name,
      `${name} is compared with undefined, but its value is null, which differs from undefined; did you mean null?`,
    );
  return given;
}

/** Wraps the result of a method such as `find`, if it is compared with `null`. */
export function notUndefined(given: unknown, name: string): unknown {
  if (given === undefined)
    note(
      "absent",
      name,
      `the result of ${name}() is compared with null, but it is undefined if nothing is found; did you mean undefined?`,
    );
  return given;
}
