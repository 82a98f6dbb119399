/** Makes a debugger show the contents of a spec's values, instead of the internal structure of Immutable.js. */
import { Collection, isKeyed, isRecord, Record } from "immutable";
import { ModelValue, OrderedId } from "../../spec/values/ids.ts";
import { show } from "../../spec/values/show.ts";

/** Defines the methods that the debugger of VS Code calls for the text of an object, and for its children. */
export function describeValues(): void {
  for (const { prototype } of [Collection, Record, ModelValue, OrderedId])
    defineMethod(prototype, "debug.description", show);
  for (const { prototype } of [Collection, Record]) defineMethod(prototype, "debug.properties", childrenOf);
}

function defineMethod(prototype: object, name: string, resultFor: (value: unknown) => unknown): void {
  Object.defineProperty(prototype, Symbol.for(name), {
    value(this: unknown) {
      return resultFor(this);
    },
  });
}

function childrenOf(value: unknown): object {
  if (isRecord(value)) return value.toObject();
  if (isKeyed(value)) return Object.fromEntries([...value].map(([key, item]) => [show(key), item]));
  return [...(value as Iterable<unknown>)];
}
