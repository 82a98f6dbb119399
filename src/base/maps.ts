/** Returns the value that a Map or WeakMap has for `key`. If there is none, stores and returns the result of `make`. */
export function cached<Key, Value extends object | string | number>(
  cache: { get(key: Key): Value | undefined; set(key: Key, value: Value): unknown },
  key: Key,
  make: () => Value,
): Value {
  const known = cache.get(key);
  if (known !== undefined) return known;
  const made = make();
  cache.set(key, made);
  return made;
}

/** Appends `item` to the list that `groups` has for `key`. */
export function addTo<Key, Item>(groups: Map<Key, Item[]>, key: Key, item: Item): void {
  cached(groups, key, () => []).push(item);
}

/** Groups items with the same key, in the order of their first appearance. */
export function groups<T>(items: readonly T[], keyOf: (item: T, at: number) => unknown): T[][] {
  const found = new Map<unknown, T[]>();
  for (const [at, item] of items.entries()) addTo(found, keyOf(item, at), item);
  return [...found.values()];
}

/** Keeps the first item for each key. */
export function firstByKey<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  // Pass only the item, because a function such as JSON.stringify would misread the index.
  return groups(items, (item) => keyOf(item)).map(([first]) => first);
}

/** Returns the items that have no partner among `others`. Each of the others is the partner of at most one item. */
export function unmatched<T>(items: readonly T[], others: readonly T[], match: (a: T, b: T) => boolean): T[] {
  const free = [...others];
  return items.filter((item) => {
    const at = free.findIndex((other) => match(item, other));
    if (at >= 0) free.splice(at, 1);
    return at < 0;
  });
}
