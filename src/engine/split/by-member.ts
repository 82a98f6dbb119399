/** Splits a Set or Map with many possible keys, such as messages, into buckets that list the ids of their entries. */
import { Map as ImmutableMap, Set as ImmutableSet } from "immutable";
import { value as valueObject } from "../../spec/values/value.ts";
import type { Bucket } from "./buckets.ts";
import { changesOf, collectionProxy, type SplitCollection } from "./collection-proxy.ts";
import {
  type CollectionEntry,
  isPlainMap,
  isPlainSet,
  type PartReader,
  type PartWrite,
  PlanMismatch,
} from "./split.ts";

export class ByMember implements SplitCollection {
  readonly isMap: boolean;
  readonly buckets: readonly Bucket[];
  readonly #bucketOf: (key: unknown) => Bucket;
  readonly #slots: readonly number[];
  /** The last result of `joined`, cached because many evaluations in one state iterate over the whole collection. */
  #last: { readonly entries: readonly CollectionEntry[]; readonly joined: unknown } | null = null;

  constructor(isMap: boolean, buckets: readonly Bucket[], bucketOf: (key: unknown) => Bucket) {
    this.isMap = isMap;
    this.buckets = buckets;
    this.#bucketOf = bucketOf;
    this.#slots = buckets.map(({ slot }) => slot);
  }

  entry(reader: PartReader, key: unknown): CollectionEntry | null {
    return reader.entry(this.#bucketOf(key).slot, key);
  }

  size(reader: PartReader): number {
    return this.#slots.reduce((sum, slot) => sum + reader.size(slot), 0);
  }

  joined(reader: PartReader): unknown {
    const entries = reader.entries(this.#slots);
    if (reader.isReversed) return this.#collectionOf(entries.toReversed());
    if (this.#last?.entries !== entries) this.#last = { entries, joined: this.#collectionOf(entries) };
    return this.#last.joined;
  }

  #collectionOf(entries: readonly CollectionEntry[]): unknown {
    return this.isMap
      ? ImmutableMap(entries.map(({ key, value }) => [key, value]))
      : ImmutableSet(entries.map(({ key }) => key));
  }

  proxy(reader: PartReader): unknown {
    return collectionProxy(this, reader);
  }

  write(collection: unknown, reader: PartReader | null, writes: PartWrite[]): void {
    const changes = changesOf(collection, this, reader);
    if (changes === null) return this.#writeAll(collection, writes);
    // No bucket may hold an entry that the same step overwrites, because the warnings inspect all buckets.
    const last = changes.length > 1 ? ImmutableMap(changes.map(({ key }, at) => [key, at])) : null;
    for (const [at, { key, entry }] of changes.entries()) {
      const isKept = entry !== null && (last?.get(key) ?? at) === at;
      const operand = valueObject(isKept ? entry : { key, value: null });
      writes.push({ ...this.#bucketOf(key), code: isKept ? "put" : "drop", operand });
    }
  }

  #writeAll(collection: unknown, writes: PartWrite[]): void {
    if (!(this.isMap ? isPlainMap(collection) : isPlainSet(collection))) throw new PlanMismatch();
    // A bucket is stored like a mailbox, with one copy of each entry.
    const buckets = new Map(this.#slots.map((slot) => [slot, [] as [CollectionEntry, 1][]]));
    for (const [key, value] of (collection as ImmutableMap<unknown, unknown>).entries())
      buckets
        .get(this.#bucketOf(key).slot)!
        .push([valueObject({ key, value: this.isMap ? value : null }), 1]);
    for (const one of this.buckets) writes.push({ ...one, code: "assign", operand: buckets.get(one.slot) });
  }
}
