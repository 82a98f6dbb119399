/**
 * Controls how `console.log` in a spec prints ids. The names of interchangeable ids are available only while the
 * console prints, because a spec that could read them could treat its ids differently.
 */

/** The key of an object's custom print method in Node.js. */
export const INSPECT: unique symbol = Symbol.for("nodejs.util.inspect.custom") as never;

let isPrinting = false;

/** Calls `print` with the names of ids available. */
export function printing<T>(print: () => T): T {
  const before = isPrinting;
  isPrinting = true;
  try {
    return print();
  } finally {
    isPrinting = before;
  }
}

/** Returns the name of an id while the console prints, and otherwise a text that is the same for all ids of the set. */
export function printedId(name: string, set: string): string {
  return isPrinting ? name : `(a member of ${set})`;
}
