/**
 * In Immutable.js, `update(key, otherwise, change)` on a missing key depends on object identity. If `change` returns
 * the object `otherwise` itself, the key stays missing. If it returns an equal copy, the key is added. The engine's
 * proxies do not preserve identity, so they can turn the first case into the second. An equal copy is therefore refused
 * whenever it may be due to a proxy.
 */
import { is, isCollection, isImmutable, isList } from "immutable";
import { specScope } from "../base/spec-scope.ts";
import { RuleError } from "./errors.ts";
import { isValueObject } from "./values/value.ts";

/** Each test gets the result of an `update` callback, and returns true if a proxy may have changed its identity. */
const doubts: ((made: unknown) => boolean)[] = [];

const doubtsAll = specScope.variable(false);

let onEqualDefault = (): void => {};

/** Sets the listener that is called whenever an `update` callback returns the default value or an equal one. */
export function watchEqualDefaults(listener: () => void): void {
  onEqualDefault = listener;
}

/** Makes this thread refuse an `update` result that equals the default value, if `isInDoubt(result)` is true. */
export function refuseEqualDefaults(isInDoubt: (made: unknown) => boolean): void {
  doubts.push(isInDoubt);
}

/** Refuses every such result in the current spec. */
export function refuseAllEqualDefaults(): void {
  doubtsAll.value = true;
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
        // Skip the empty Set and the empty Map: they are singletons, so proxies cannot affect their identity.
        if (made !== old || !isCollection(made) || isList(made) || !made.isEmpty()) onEqualDefault();
        if (made !== old && (doubtsAll.value || doubts.some((doubt) => doubt(made))))
          throw new RuleError(
            `calls ${name}() with a default value, and the update function returns an equal value. Immutable.js then adds the key only if the two values are different objects; use set(key, change(get(key, defaultValue)))`,
          );
        return made;
      };
    return Reflect.apply(original, this, given);
  } as unknown as Update;
}
