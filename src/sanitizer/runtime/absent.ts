/**
 * Makes a doubt for a comparison that confuses `null` with `undefined` (lint/absent.ts). Correct code can look the same,
 * so nothing is refused. Each hook returns its first argument.
 */
import { raiseDoubt } from "../../spec/doubts.ts";

/** Wraps a field or variable that is compared with `undefined`. */
export function notNull(given: unknown, name: string): unknown {
  if (given === null)
    raiseDoubt(
      "absent",
      name,
      `${name} is compared with undefined, but its value is null, which differs from undefined; did you mean null?`,
    );
  return given;
}

/** Wraps the result of a method such as `find`, if it is compared with `null`. */
export function notUndefined(given: unknown, name: string): unknown {
  if (given === undefined)
    raiseDoubt(
      "absent",
      name,
      `the result of ${name}() is compared with null, but it is undefined if nothing is found; did you mean undefined?`,
    );
  return given;
}
