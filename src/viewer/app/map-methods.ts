/**
 * Adds the methods of Map that the rest of `src` uses, and that the oldest supported browsers lack (scripts/build/viewer.js).
 * The entry point of a page imports this module first. The `lib` of tsconfig.json refuses all other newer methods.
 */
/// <reference lib="es2024.collection" />

// The library that declares these two methods would also allow the newer methods of Set.
interface Inserting<Key, Value> {
  getOrInsert(key: Key, value: Value): Value;
  getOrInsertComputed(key: Key, make: (key: Key) => Value): Value;
}

declare global {
  interface Map<K, V> extends Inserting<K, V> {}
  interface WeakMap<K extends WeakKey, V> extends Inserting<K, V> {}
}

type Table = Pick<Map<unknown, unknown>, "has" | "get" | "set">;

function getOrInsertComputed(this: Table, key: unknown, make: (key: unknown) => unknown): unknown {
  if (!this.has(key)) this.set(key, make(key));
  return this.get(key);
}

function getOrInsert(this: Table, key: unknown, value: unknown): unknown {
  return getOrInsertComputed.call(this, key, () => value);
}

function groupBy<Key, Item>(items: Iterable<Item>, keyOf: (item: Item, at: number) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const [at, item] of [...items].entries()) groups.getOrInsert(keyOf(item, at), []).push(item);
  return groups;
}

// Native methods are replaced too, so that the tests of one browser cover the code that an older one runs.
Object.assign(Map, { groupBy });
for (const { prototype } of [Map, WeakMap]) Object.assign(prototype, { getOrInsert, getOrInsertComputed });

export {};
