/**
 * Copies the values of a state so that identity has a meaning. The engine decodes equal parts to one object; in a copy,
 * two values are one object only if they come from the same place. A Copies object serves one attempt.
 */
import {
  Map as ImmutableMap,
  Set as ImmutableSet,
  isCollection,
  isList,
  isMap,
  isOrdered,
  isRecord,
  isSet,
  isStack,
  List,
  OrderedMap,
  OrderedSet,
  Stack,
} from "immutable";
import { isUncertain } from "../../spec/state/uncertain-link.ts";
import { isValueObject, unfinishedValue } from "../../spec/values/value.ts";
import { fieldOf, type ObservedParts, type PartAt, partsOf } from "../evaluation/observe.ts";
import { proxyOf } from "../evaluation/record-proxy.ts";
import { allowsMistakenKeys, haveSameContent, isCompound, storedKeys } from "./same.ts";

type Entry = [key: unknown, item: unknown];

/** Returns a deep copy of `value`, but reuses each object of `earlier` that has the same path and content. */
export function copyOf(value: unknown, earlier?: unknown): unknown {
  if (!isCompound(value) || isUncertain(value)) return value;
  if (earlier !== undefined && haveSameContent(value, earlier)) return earlier;
  const inner = (item: unknown, key: unknown): unknown => copyOf(item, memberOf(earlier, key));
  const fields = (from: object, into: Record<string, unknown>): Record<string, unknown> => {
    for (const [field, item] of Object.entries(from)) into[field] = inner(item, field);
    return into;
  };
  if (isValueObject(value)) return Object.freeze(fields(value, unfinishedValue()));
  if (isRecord(value)) return Reflect.construct(value.constructor, [fields(value.toObject(), {})]);
  const entries = entriesOf(value);
  const keys = isMap(earlier) || isSet(earlier) ? storedKeys(earlier) : undefined;
  if (isMap(value)) {
    const copies = entries.map(([key, item]): Entry => [copyOf(key, keys?.get(key)), inner(item, key)]);
    return isOrdered(value) ? OrderedMap(copies) : ImmutableMap(copies);
  }
  if (isSet(value)) {
    const members = entries.map(([member]) => copyOf(member, keys?.get(member)));
    return isOrdered(value) ? OrderedSet(members) : ImmutableSet(members);
  }
  const items = entries.map(([key, item]) => inner(item, key));
  return isStack(value) ? Stack(items) : List(items);
}

/** Returns the entries in iteration order. Uses `every`, which is not flagged as a dependence on iteration order. */
function entriesOf(collection: object): Entry[] {
  const entries: Entry[] = [];
  if (isCollection(collection)) collection.every((item, key) => entries.push([key, item]) > 0);
  return entries;
}

function memberOf(container: unknown, key: unknown): unknown {
  if (isValueObject(container)) return typeof key === "string" ? container[key] : undefined;
  if (isRecord(container)) return container.get(key as never);
  if (!isCollection(container) || isSet(container)) return undefined;
  return (isList(container) || isStack(container)) && typeof key !== "number"
    ? undefined
    : container.get(key as never);
}

export class Copies {
  /** Maps each copied slot value, and each proxy of such a value, to its slot. */
  readonly #locations = new Map<unknown, number>();
  /** By slot: a function that returns the slot's previous copy. The next copy reuses its unchanged members. */
  readonly #earlier = new Map<number, (part: unknown) => unknown>();

  /** Copies a message received from the link in `slot`. A later copy of that link will contain this same object. */
  message(message: unknown, slot: number): unknown {
    const copy = copyOf(message);
    this.#earlier.set(slot, (link) => (isList(link) ? List([copy]) : ImmutableMap([[copy, 1]])));
    return copy;
  }

  /**
   * Returns a state with copied values. If it is called for both states of a step, unchanged values share one copy. The
   * result supports reads of single fields if `given` does, or if `byFields` is set.
   */
  parts(given: PartAt | ObservedParts, byFields: boolean): ObservedParts {
    const parts = typeof given !== "function" ? given : byFields ? partsOf(given) : { value: given };
    const copies = new Map<number, unknown>();
    const noteProxy = (proxy: unknown, slot: number): void => void this.#locations.set(proxy, slot);
    const value = (slot: number): unknown => {
      if (copies.has(slot)) return copies.get(slot);
      const part = parts.value(slot);
      const earlier = isCompound(part) ? this.#earlier.get(slot)?.(part) : undefined;
      const copy = allowsMistakenKeys.during(true, () => copyOf(part, earlier));
      copies.set(slot, copy);
      if (isCompound(copy) && !isUncertain(copy)) {
        this.#earlier.set(slot, () => copy);
        // Immutable.js has a single empty Set and a single empty Map, so they belong to no slot.
        if (!isCollection(copy) || copy.count() > 0) noteProxy(copy, slot);
      }
      return copy;
    };
    const { recordType } = parts;
    if (recordType === undefined) return { value };
    return { value, recordType, noteProxy, field: (slot, field) => fieldOf(value(slot), field) };
  }

  /** Whether two equal values count as identical: they come from the same place, or one is an update of the other. */
  areOne(a: object, b: object): boolean {
    return this.#isUpdateOf(a, b) || this.#isUpdateOf(b, a);
  }

  #isUpdateOf(value: object, original: object): boolean {
    const slot = this.#locations.get(original);
    for (
      let at: object | undefined = value;
      at !== undefined;
      at = proxyOf(at)?.parent ?? this.#updated.get(at)
    )
      if (at === original || (slot !== undefined && this.#locations.get(at) === slot)) return true;
    return false;
  }

  /** Maps each result of `set`, `add` and similar methods to the value that it was made from. */
  readonly #updated = new Map<object, object>();
  readonly #originals = new Set<object>();

  noteUpdate(result: object, original: object): void {
    // An object that was seen before is not a new result, and recording it could create a cycle.
    if (result === original || this.#updated.has(result) || this.#originals.has(result)) return;
    this.#originals.add(original);
    this.#updated.set(result, original);
  }
}
