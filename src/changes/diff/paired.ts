/** An item of two versions of a spec, such as an action. Its value is null in a version that lacks it. */
export interface PairedItem<Value> {
  readonly name: string;
  readonly old: Value | null;
  readonly new: Value | null;
}

/** Returns the items whose values differ, in the order of the old version, and then of the new one. */
export function changedPairs<Version, Value>(
  [before, after]: readonly [Version, Version],
  itemsOf: (version: Version) => Iterable<readonly [name: string, value: Value]>,
): PairedItem<Value>[] {
  const [olds, news] = [new Map(itemsOf(before)), new Map(itemsOf(after))];
  return [...new Set([...olds.keys(), ...news.keys()])]
    .map((name) => ({ name, old: olds.get(name) ?? null, new: news.get(name) ?? null }))
    .filter((pair) => JSON.stringify(pair.old) !== JSON.stringify(pair.new));
}

/** Returns "added" or "removed" if only one version has the item, and else `otherwise`. */
export function changeOf<const Other>(
  pair: PairedItem<unknown>,
  otherwise: Other,
): "added" | "removed" | Other {
  return pair.old === null ? "added" : pair.new === null ? "removed" : otherwise;
}
