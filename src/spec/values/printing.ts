/**
 * What `console.log` of a spec prints. Names of interchangeable ids are for readers: a spec that could read them would
 * treat its ids differently. So they are told while the console prints, and at no other time.
 */

/** The name under which Node.js looks for how an object wants to be printed. */
export const INSPECT: unique symbol = Symbol.for("nodejs.util.inspect.custom") as never;

let isPrinting = false;

/** Prints something of a spec, with the names of ids. */
export function printing<T>(print: () => T): T {
  const before = isPrinting;
  isPrinting = true;
  try {
    return print();
  } finally {
    isPrinting = before;
  }
}

/** The name of an id for a reader, or else what anybody may know. */
export function printedId(name: string, set: string): string {
  return isPrinting ? name : `(one of ${set})`;
}
