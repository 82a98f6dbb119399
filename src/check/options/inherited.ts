/**
 * Handles the values that a user's object does not have as its own fields. A spread, `Object.entries` and a message to a thread
 * all lose them, and dscheck would then check another model than the user asked for.
 */
import { isFields } from "../../step/pattern.ts";
import { wrongOption } from "../errors.ts";

/** The options that are functions. Any other method of the user's class only happens to have an option's name. */
const CALLBACKS = ["onProgress"];

/** Returns a plain copy of `given` that also has the inherited fields among `names`. */
export function withInherited<Given extends object>(given: Given, names: readonly string[]): Given {
  const entries = names
    .map((name): [string, unknown] => [name, Reflect.get(given, name)])
    .filter(([name, value]) =>
      typeof value === "function" ? CALLBACKS.includes(name) : value !== undefined,
    );
  return { ...given, ...Object.fromEntries(entries) };
}

/** Returns the error text for a promise or a collection, which would pass for an empty object. Otherwise returns null. */
export function containerMistake(given: object): string | null {
  if (Object.keys(given).length > 0) return null;
  if (typeof Reflect.get(given, "then") === "function")
    return "expected a plain object, got a promise; await it first";
  if (Symbol.iterator in given)
    return "expected a plain object, got a collection; convert it with Object.fromEntries()";
  return null;
}

export function refuseContainer(label: string, given: object): void {
  const mistake = containerMistake(given);
  if (mistake !== null) throw wrongOption(`${label}: ${mistake}`);
}

/** Refuses values that are not own fields, in an object whose valid names only the spec knows. */
export function refuseInherited(label: string, given: unknown): void {
  if (!isFields(given)) return;
  refuseContainer(label, given);
  const name = inheritedNames(given).find(
    (one) => !Object.hasOwn(given, one) && !(one in Object.prototype) && typeof given[one] !== "function",
  );
  if (name !== undefined)
    throw wrongOption(`${label}: ${name} is inherited or a getter; give the values in a plain object`);
}

function inheritedNames(object: object): string[] {
  const prototype: object | null = Object.getPrototypeOf(object);
  return prototype === null ? [] : [...Object.getOwnPropertyNames(prototype), ...inheritedNames(prototype)];
}
