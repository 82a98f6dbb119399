/**
 * `update(key, otherwise, change)` of Immutable.js leaves a missing key missing if `change` returns the very object
 * `otherwise`, and adds it if `change` returns an equal one. A search that gives a spec other objects than the library would
 * make can have the second case refused.
 */
import { is, isImmutable } from "immutable";
import { RuleError } from "./errors.ts";
import { isValueObject } from "./value.ts";

let isRefused = false;

/** Refuses it in this thread from now on, in the functions that `watchingDefault` has made. */
export function refuseEqualDefaults(): void {
  isRefused = true;
}

/** Wraps `update` or `updateIn`, as a method or as a function. `at`: the position of the default among the arguments. */
export function watchingDefault<Update extends (...given: never[]) => unknown>(
  name: string,
  original: Update,
  at: number,
): Update {
  return function (this: unknown, ...given: unknown[]): unknown {
    const otherwise = given[at];
    const change = given[at + 1];
    if (isRefused && typeof change === "function" && (isImmutable(otherwise) || isValueObject(otherwise)))
      given[at + 1] = (old: unknown): unknown => {
        const made: unknown = change(old);
        if (old === otherwise && made !== old && is(otherwise, made))
          throw new RuleError(`gives ${name}() a function that returns a value equal to the default`);
        return made;
      };
    return Reflect.apply(original, this, given);
  } as unknown as Update;
}
