/** Splits a Map with few possible keys, such as server ids, into one part for each key. */
import { Map as ImmutableMap, is } from "immutable";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { changesOf, collectionProxy, type SplitCollection } from "./collection-proxy.ts";
import { type Entry, isPlainMap, type PartReader, PlanMismatch, type Write } from "./split.ts";

/** The value stored in a key's slot while the Map does not contain that key. */
const ABSENT = "\u0000absent";

export interface Slot {
  readonly key: unknown;
  readonly kind: StateVariable;
  readonly slot: number;
}

export class ByKey implements SplitCollection {
  readonly isMap = true;
  readonly #slots: readonly Slot[];
  readonly #byKey: ReadonlyMap<unknown, Slot>;

  /** `slots` must be sorted by the encodings of their keys. */
  constructor(slots: readonly Slot[]) {
    this.#slots = slots;
    this.#byKey = new Map(slots.map((slot) => [slot.key, slot]));
  }

  entry(reader: PartReader, key: unknown): Entry | null {
    const slot = this.#byKey.get(key) ?? this.#slots.find((one) => is(one.key, key));
    const value = slot === undefined ? ABSENT : reader.part(slot.slot);
    return value === ABSENT ? null : { key, value };
  }

  size(reader: PartReader): number {
    return this.#entries(reader).length;
  }

  #entries(reader: PartReader): [unknown, unknown][] {
    return this.#slots
      .map(({ key, slot }): [unknown, unknown] => [key, reader.part(slot)])
      .filter(([, value]) => value !== ABSENT);
  }

  joined(reader: PartReader): unknown {
    const entries = this.#entries(reader);
    return ImmutableMap(reader.isReversed ? entries.reverse() : entries);
  }

  proxy(reader: PartReader): unknown {
    return collectionProxy(this, reader);
  }

  write(map: unknown, reader: PartReader | null, writes: Write[]): void {
    const parts = new Map<Slot, unknown>();
    const put = (key: unknown, entry: Entry | null): void => {
      const slot = this.#byKey.get(key);
      if (slot === undefined || entry?.value === ABSENT) throw new PlanMismatch();
      parts.set(slot, entry === null ? ABSENT : entry.value);
    };
    const changes = changesOf(map, this, reader);
    if (changes !== null) for (const { key, entry } of changes) put(key, entry);
    else if (isPlainMap(map)) {
      for (const { key } of this.#slots) put(key, null);
      for (const [key, value] of map) put(key, { key, value });
    } else throw new PlanMismatch();
    for (const [{ slot, kind }, operand] of parts) writes.push({ slot, kind, code: "assign", operand });
  }
}
