/** Splits a Map with few possible keys, such as server ids, into one part for each key. */
import { Map as ImmutableMap, is } from "immutable";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { changesOf, collectionProxy, type SplitCollection } from "./collection-proxy.ts";
import { type CollectionEntry, isPlainMap, type PartReader, type PartWrite, PlanMismatch } from "./split.ts";

/** The value stored in a key's slot while the Map does not contain that key. */
const ABSENT = "\u0000absent";

export interface Slot {
  readonly key: unknown;
  readonly kind: StateVariable;
  readonly slot: number;
}

/** `slots` must be sorted by the encodings of their keys. */
export function byKey(slots: readonly Slot[]): SplitCollection {
  const slotOf = new Map(slots.map((slot) => [slot.key, slot]));
  const split = { isMap: true, entry: entryOf, size, joined, proxy, write };
  return split;

  function entryOf(reader: PartReader, key: unknown): CollectionEntry | null {
    const slot = slotOf.get(key) ?? slots.find((one) => is(one.key, key));
    const value = slot === undefined ? ABSENT : reader.part(slot.slot);
    return value === ABSENT ? null : { key, value };
  }

  function size(reader: PartReader): number {
    return entriesIn(reader).length;
  }

  function entriesIn(reader: PartReader): [unknown, unknown][] {
    return slots
      .map(({ key, slot }): [unknown, unknown] => [key, reader.part(slot)])
      .filter(([, value]) => value !== ABSENT);
  }

  function joined(reader: PartReader): unknown {
    const entries = entriesIn(reader);
    return ImmutableMap(reader.isReversed ? entries.reverse() : entries);
  }

  function proxy(reader: PartReader): unknown {
    return collectionProxy(split, reader);
  }

  function write(map: unknown, reader: PartReader | null, writes: PartWrite[]): void {
    const parts = new Map<Slot, unknown>();
    const put = (key: unknown, entry: CollectionEntry | null): void => {
      const slot = slotOf.get(key);
      if (slot === undefined || entry?.value === ABSENT) throw new PlanMismatch();
      parts.set(slot, entry === null ? ABSENT : entry.value);
    };
    const changes = changesOf(map, split, reader);
    if (changes !== null) for (const { key, entry } of changes) put(key, entry);
    else if (isPlainMap(map)) {
      for (const { key } of slots) put(key, null);
      for (const [key, value] of map) put(key, { key, value });
    } else throw new PlanMismatch();
    for (const [{ slot, kind }, operand] of parts) writes.push({ slot, kind, code: "assign", operand });
  }
}
