/**
 * Handles the fields that a user's object inherits or has as getters of its class. A spread, `Object.entries` and a message to a
 * thread all lose them, and dscheck would then check another model than the user asked for.
 */
import { isFields } from "../../step/pattern.ts";
import { wrongOption } from "../errors.ts";

/** Returns a plain copy of `given` that also has the inherited fields among `names`. */
export function withInherited<Given extends object>(given: Given, names: readonly string[]): Given {
  const entries = names.map((name): [string, unknown] => [name, Reflect.get(given, name)]);
  return { ...given, ...Object.fromEntries(entries.filter(([, value]) => value !== undefined)) };
}

/** For an object whose names only the spec knows. This also refuses a Map, because its `size` is a getter. */
export function refuseInherited(label: string, given: unknown): void {
  if (!isFields(given)) return;
  const name = inheritedNames(given).find(
    (one) => !Object.hasOwn(given, one) && !(one in Object.prototype) && typeof given[one] !== "function",
  );
  if (name === undefined) return;
  throw wrongOption(
    Symbol.iterator in given
      ? `${label}: expected a plain object, got a collection; convert it with Object.fromEntries()`
      : `${label}: ${name} is inherited or a getter; give the values in a plain object`,
  );
}

function inheritedNames(object: object): string[] {
  const prototype: object | null = Object.getPrototypeOf(object);
  return prototype === null ? [] : [...Object.getOwnPropertyNames(prototype), ...inheritedNames(prototype)];
}
