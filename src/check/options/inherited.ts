/**
 * Handles the values that a user's object does not have as its own fields. A spread, `Object.entries` and a message to a thread
 * all lose them, and dscheck would then check another model than the user asked for.
 */

import { wrongOption } from "../../base/errors.ts";
import { isFields } from "../../engine/step/pattern.ts";

/** A name that the object of the parameters or of the faults only inherits. It is a mistake if the spec knows that name. */
export interface InheritedName {
  /** The option that has the object. */
  readonly label: string;
  readonly name: string;
}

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

/**
 * Lists the values that are not own fields, in objects whose valid names only the spec knows. The keys of `objects` are the
 * labels. Spread the result into the data that reaches the spec's thread, which calls `refuseInherited`.
 */
export function inheritedIn(objects: Readonly<Record<string, unknown>>): { inherited?: InheritedName[] } {
  const inherited = Object.entries(objects).flatMap(([label, given]) => {
    if (!isFields(given)) return [];
    refuseContainer(label, given);
    const names = inheritedNames(given).filter((name) => !Object.hasOwn(given, name));
    return names.map((name) => ({ label, name }));
  });
  return inherited.length === 0 ? {} : { inherited };
}

export function refuseInherited(inherited: readonly InheritedName[], known: readonly string[]): void {
  const found = inherited.find(({ name }) => known.includes(name));
  if (found !== undefined)
    throw wrongOption(
      `${found.label}: ${found.name} is inherited or a getter; give the values in a plain object`,
    );
}

/** Omits methods, and calls no getter. */
function inheritedNames(object: object): string[] {
  const prototype: object | null = Object.getPrototypeOf(object);
  if (prototype === null) return [];
  const names = Object.entries(Object.getOwnPropertyDescriptors(prototype))
    .filter(([name, { value }]) => !(name in Object.prototype) && typeof value !== "function")
    .map(([name]) => name);
  return [...names, ...inheritedNames(prototype)];
}
