/**
 * Controls how `console.log` in a spec prints ids. The names of interchangeable ids are available only while the
 * console prints, because a spec that could read them could treat its ids differently.
 */
import { Scoped } from "../scoped.ts";

/** The key of an object's custom print method in Node.js. */
export const INSPECT: unique symbol = Symbol.for("nodejs.util.inspect.custom") as never;

/** Whether the console is printing, so that the names of ids are available. */
export const isPrinting = new Scoped(false);

/** Returns the name of an id while the console prints, and otherwise a text that is the same for all ids of the set. */
export function printedId(name: string, set: string): string {
  return isPrinting.value ? name : `(a member of ${set})`;
}
