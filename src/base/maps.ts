/** Groups items with the same key, in the order of their first appearance. */
export function groups<T>(items: readonly T[], keyOf: (item: T, at: number) => unknown): T[][] {
  return [...Map.groupBy(items, keyOf).values()];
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
