/**
 * `update(key, otherwise, change)` of Immutable.js leaves a missing key missing if `change` returns the very object
 * `otherwise`, but adds the key if `change` returns an equal object. The engine's proxies make a new object where the
 * library would return the old one. So the second case is refused wherever a proxy may have caused it.
 */
import { is, isCollection, isImmutable, isList } from "immutable";
import { RuleError } from "./errors.ts";
import { isValueObject } from "./values/value.ts";

/** Each test returns whether a result of `change` might have been the default object itself without proxies. */
const doubts: ((made: unknown) => boolean)[] = [];

let onEqualDefault = (): void => {};

/** Sets the function that is called whenever `change` returns the default, or a value equal to it. */
export function watchEqualDefaults(listener: () => void): void {
  onEqualDefault = listener;
}

/** From now on, this thread refuses a result that equals the default if `isInDoubt` holds for the result. */
export function refuseEqualDefaults(isInDoubt: (made: unknown) => boolean): void {
  doubts.push(isInDoubt);
}

/** Wraps `update` or `updateIn`, as a method or a function. `at` is the position of the default in the arguments. */
export function watchingDefault<Update extends (...given: never[]) => unknown>(
  name: string,
  original: Update,
  at: number,
): Update {
  return function (this: unknown, ...given: unknown[]): unknown {
    const otherwise = given[at];
    const change = given[at + 1];
    if (typeof change === "function" && (isImmutable(otherwise) || isValueObject(otherwise)))
      given[at + 1] = (old: unknown): unknown => {
        const made: unknown = change(old);
        if (old !== otherwise || !is(otherwise, made)) return made;
        // The empty Set and the empty Map are singletons, so their identity does not depend on the engine.
        if (made !== old || !isCollection(made) || isList(made) || !made.isEmpty()) onEqualDefault();
        if (made !== old && doubts.some((doubt) => doubt(made)))
          throw new RuleError(
            `gives ${name}() a function that returns a value equal to the default, which adds the key or not by the identity of objects; use set(key, change(get(key, otherwise)))`,
          );
        return made;
      };
    return Reflect.apply(original, this, given);
  } as unknown as Update;
}
