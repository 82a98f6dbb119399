/**
 * The proxy that a spec gets for a split Set or Map. It has Immutable's prototype and reads its content on demand.
 *
 * `has` and `get` read one key. `add`, `set`, `remove` and their bulk forms read nothing, and return a new proxy that
 * tracks the changes. All other methods are Immutable's own. They use the private fields `_root` and `_map`, whose
 * getters build the whole collection and so read all of it.
 */
import {
  Collection,
  Map as ImmutableMap,
  Set as ImmutableSet,
  is,
  isCollection,
  isKeyed,
  isSet,
  Range,
} from "immutable";
import { INSPECT } from "../../spec/values/printing.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import { keysOf } from "./selection.ts";
import type { CollectionEntry, PartReader, SplitValue } from "./split.ts";

export interface SplitCollection extends SplitValue {
  readonly isMap: boolean;
  entry(reader: PartReader, key: unknown): CollectionEntry | null;
  size(reader: PartReader): number;
}

/** A key that was set, or removed (`entry` is null). */
export interface KeyChange {
  readonly key: unknown;
  readonly entry: CollectionEntry | null;
}

type AnyMap = ImmutableMap<unknown, unknown>;
type AnySet = ImmutableSet<unknown>;

const CONTENT = Symbol("the content of a view");

interface CollectionProxy {
  readonly [CONTENT]: Content;
}

class Content {
  readonly split: SplitCollection;
  readonly reader: PartReader;
  readonly changes: readonly KeyChange[];
  #whole: AnyMap | AnySet | null = null;

  constructor(split: SplitCollection, reader: PartReader, changes: readonly KeyChange[]) {
    this.split = split;
    this.reader = reader;
    this.changes = changes;
  }

  entry(key: unknown): CollectionEntry | null {
    const change = this.changes.findLast((one) => is(one.key, key));
    return change === undefined ? this.split.entry(this.reader, key) : change.entry;
  }

  get size(): number {
    this.reader.assertOpen();
    if (this.#whole === null && this.changes.length === 0) return this.split.size(this.reader);
    return this.whole.size;
  }

  get whole(): AnyMap | AnySet {
    this.reader.assertOpen();
    this.#whole ??= this.changes.reduce(changed, this.split.joined(this.reader) as AnyMap | AnySet);
    return this.#whole;
  }

  with(changes: readonly KeyChange[]): unknown {
    return collectionProxy(this.split, this.reader, [...this.changes, ...changes]);
  }
}

function changed(collection: AnyMap | AnySet, { key, entry }: KeyChange): AnyMap | AnySet {
  if (entry === null) return collection.remove(key);
  return isSet(collection) ? collection.add(key) : (collection as AnyMap).set(key, entry.value);
}

const put = (key: unknown, value: unknown): KeyChange => ({ key, entry: { key, value } });
const added = (key: unknown): KeyChange => put(key, null);
const removed = (key: unknown): KeyChange => ({ key, entry: null });

/** Lists the members of an argument of `union` or `subtract`. Uses `every`, which order-reads.ts does not flag. */
function membersOf(given: unknown): unknown[] {
  const members: unknown[] = [];
  (isSet(given) ? given : Collection.Set(given as Iterable<unknown>)).every((one) => members.push(one) > 0);
  return members;
}

/** A method of a proxy. It returns undefined to fall back to Immutable's method. */
type Method = (content: Content, given: readonly unknown[]) => unknown;

const areObjects = (given: readonly unknown[]): boolean =>
  given.every((one) => typeof one === "object" && one !== null);

/**
 * Whether `subtract(given)` has the same effect as removing each member of `given`. That is false for an iterator:
 * Immutable's `subtract` searches it repeatedly, and so uses it up. It is false for a Range, which treats "1" as 1.
 */
const isListed = (given: unknown): boolean =>
  Array.isArray(given) ||
  given instanceof Unordered ||
  (isCollection(given) && Number.isFinite((given as AnySet).size) && !(given instanceof Range));

const remove: Method = (content, [key]) => content.with([removed(key)]);

const union: Method = (content, given) =>
  areObjects(given) ? content.with(given.flatMap(membersOf).map(added)) : undefined;

const SET_METHODS: Readonly<Record<string, Method>> = {
  has: (content, [key]) => content.entry(key) !== null,
  add: (content, [key]) => content.with([added(key)]),
  remove,
  delete: remove,
  union,
  merge: union,
  concat: union,
  subtract: (content, given) =>
    given.every(isListed) ? content.with(given.flatMap(membersOf).map(removed)) : undefined,
};

const MAP_METHODS: Readonly<Record<string, Method>> = {
  set: (content, [key, value]) => content.with([put(key, value)]),
  remove,
  delete: remove,
  wasAltered: () => false,
  merge(content, given) {
    if (!given.every(isKeyed)) return undefined;
    const changes: KeyChange[] = [];
    for (const entries of given) entries.every((value, key) => changes.push(put(key, value)) > 0);
    return content.with(changes);
  },
};

const keySeq: Method = ({ split, changes }) => (changes.length === 0 ? keysOf(split) : undefined);

/** Builds a proxy's prototype on top of Immutable's. `field` is the private field that holds the content there. */
function prototypeFor(library: object, field: string, methods: Readonly<Record<string, Method>>): object {
  const all = Object.entries({ ...methods, keySeq });
  return Object.create(library, {
    ...Object.fromEntries(
      all.map(([name, method]) => [
        name,
        {
          value(this: CollectionProxy, ...given: unknown[]): unknown {
            return method(this[CONTENT], given) ?? Reflect.apply(Reflect.get(library, name), this, given);
          },
        },
      ]),
    ),
    size: {
      get(this: CollectionProxy): number {
        return this[CONTENT].size;
      },
    },
    [field]: {
      get(this: CollectionProxy): unknown {
        return Reflect.get(this[CONTENT].whole, field);
      },
    },
    [INSPECT]: {
      value(this: CollectionProxy): unknown {
        return this[CONTENT].whole;
      },
    },
  });
}

const SET_PROXY = prototypeFor(ImmutableSet.prototype, "_map", SET_METHODS);
const MAP_PROXY = Object.defineProperty(prototypeFor(ImmutableMap.prototype, "_root", MAP_METHODS), "get", {
  value(this: CollectionProxy, key: unknown, otherwise: unknown): unknown {
    const entry = this[CONTENT].entry(key);
    return entry === null ? otherwise : entry.value;
  },
});

export function collectionProxy(
  split: SplitCollection,
  reader: PartReader,
  changes: readonly KeyChange[] = [],
): unknown {
  const proxy = Object.create(split.isMap ? MAP_PROXY : SET_PROXY);
  proxy[CONTENT] = new Content(split, reader, changes);
  return proxy;
}

function contentOf(value: unknown): Content | undefined {
  return value instanceof Collection ? (value as Partial<CollectionProxy>)[CONTENT] : undefined;
}

/** Returns the collection behind a proxy that has no changes; null for any other value. */
export function unchanged(value: unknown): SplitCollection | null {
  const content = contentOf(value);
  return content?.changes.length === 0 ? content.split : null;
}

/** Returns the changes, in order, if `value` is a proxy of `split` that `reader` created; else null. */
export function changesOf(
  value: unknown,
  split: SplitValue,
  reader: PartReader | null,
): readonly KeyChange[] | null {
  const content = contentOf(value);
  return content?.split === split && content.reader === reader ? content.changes : null;
}

/** Compares two proxies of one collection, reading only the keys that they changed. Returns null for other values. */
export function sameByChanges(
  a: object,
  b: object,
  areSame: (a: unknown, b: unknown) => boolean,
): boolean | null {
  const [ours, theirs] = [contentOf(a), contentOf(b)];
  if (ours === undefined || ours.split !== theirs?.split || ours.reader !== theirs.reader) return null;
  return [...ours.changes, ...theirs.changes].every(({ key }) => {
    const [one, other] = [ours.entry(key), theirs.entry(key)];
    if (one === null || other === null) return one === other;
    return areSame(one.key, other.key) && areSame(one.value, other.value);
  });
}
