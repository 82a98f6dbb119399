/**
 * What `console.log` of a spec prints. Names of interchangeable ids are for readers: a spec that could read them would
 * treat its ids differently. So they are told while the console prints, and at no other time.
 */
import { Collection, isKeyed, isList, isRecord, isSet, isStack, Record } from "immutable";

/** The name under which Node.js looks for how an object wants to be printed. */
export const INSPECT: unique symbol = Symbol.for("nodejs.util.inspect.custom") as never;

type Inspect = (value: unknown, options: unknown) => string;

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

/** Has the collections and records of Immutable.js printed by what is in them, not by how they are built. */
export function printImmutable(): void {
  const asContents = function (this: unknown, _depth: number, options: unknown, inspect: Inspect): string {
    const [name, contents] = contentsOf(this);
    return `${name} ${inspect(contents, options)}`;
  };
  for (const of of [Collection, Record] as const)
    Object.defineProperty(of.prototype, INSPECT, { value: asContents, configurable: true });
}

function contentsOf(value: unknown): [name: string, contents: unknown] {
  if (isRecord(value)) return [Record.getDescriptiveName(value), value.toObject()];
  const collection = value as Collection<unknown, unknown>;
  if (isKeyed(collection)) return ["immutable", new Map(collection.entries())];
  if (isSet(collection)) return ["immutable", new Set(collection.values())];
  return [isList(collection) ? "List" : isStack(collection) ? "Stack" : "Seq", [...collection.values()]];
}
