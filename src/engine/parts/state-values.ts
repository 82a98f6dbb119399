/** Converts between the part ids of a state and the values of the spec's variables, which may be split. */
import { Map as ImmutableMap, isImmutable } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Operation } from "../../spec/state/made.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import { argumentsOf, isValueObject } from "../../spec/values/value.ts";
import type { ObservedParts, ObservedSource, PartAt } from "../evaluation/observe.ts";
import { fieldOfKey, KEY_OF_ENTRY, KEY_POSITION, SIZE, SIZE_POSITION } from "../split/key-reads.ts";
import { type Splits, UNSPLIT } from "../split/plan.ts";
import {
  type CollectionEntry,
  type PartReader,
  type PartWrite,
  PlanMismatch,
  type SplitValue,
} from "../split/split.ts";
import { splittingOf } from "../split/split-model.ts";
import { SplitWanted } from "../split/split-wanted.ts";
import { CapacityError } from "./capacity-error.ts";
import { compareBytes } from "./codec.ts";
import type { PartStore } from "./part-store.ts";

export class StateValues {
  /** The model as the spec declares it, without split variables. */
  readonly declared: Model;
  readonly plans: Splits;
  readonly isSplit: boolean;
  readonly #model: Model;
  readonly #parts: PartStore;
  readonly #splits: ReadonlyMap<number, SplitValue>;
  readonly #readers = new WeakMap<ObservedSource, PartReader>();

  constructor(model: Model, parts: PartStore) {
    const { declared, plans, splits } = splittingOf(model);
    this.declared = declared;
    this.plans = plans;
    this.isSplit = splits.size > 0;
    this.#model = model;
    this.#parts = parts;
    this.#splits = splits;
  }

  /** Gives a spec function access to the state `ids`. Split variables are presented as proxies that record reads. */
  observed(ids: Int32Array, isReversed = false): ObservedParts {
    const parts = this.#parts.observed(ids, isReversed);
    if (!this.isSplit) return parts;
    const proxy = (slot: number, source: ObservedSource): unknown => {
      const split = this.#splits.get(slot);
      if (split === undefined) return undefined;
      if (!this.#readers.has(source))
        this.#readers.set(source, stateReader(this.#parts, ids, isReversed, source));
      return split.proxy(this.#readers.get(source)!);
    };
    const { value, recordType, field } = parts;
    return { value, recordType, field, split: { proxy, firstPart: this.declared.slotCount } };
  }

  /** Returns a reader of the state `ids` by slot of the declared model. It reassembles split variables. */
  whole(ids: Int32Array, isReversed = false): PartAt {
    const parts = this.#parts;
    if (!this.isSplit) return (slot) => parts.value(parts.kindAt[slot], ids[slot], isReversed);
    const reader = stateReader(parts, ids, isReversed, null);
    const joined = new Map<number, unknown>();
    return (slot) => {
      const split = this.#splits.get(slot);
      if (split === undefined) return reader.part(slot);
      if (!joined.has(slot)) {
        const { codec } = parts;
        const value = split.joined(reader);
        // The audit needs equal members to be separate objects, as they are without splitting, so decode a copy.
        joined.set(slot, isReversed ? codec.decode(codec.encode(value), true) : value);
      }
      return joined.get(slot);
    };
  }

  all(ids: Int32Array): unknown[] {
    const partAt = this.whole(ids);
    return Array.from({ length: this.declared.slotCount }, (_, slot) => partAt(slot));
  }

  /** Whether the variable in a slot is split. The id in such a slot says nothing about the variable's value. */
  isSplitAt(slot: number): boolean {
    return this.#splits.has(slot);
  }

  /** Returns the encoding of the value in a slot of the declared model. */
  bytesAt(ids: Int32Array, slot: number): Uint8Array {
    const parts = this.#parts;
    return this.isSplitAt(slot)
      ? parts.codec.encode(this.whole(ids)(slot))
      : parts.bytesOf(parts.kindAt[slot], ids[slot]);
  }

  /** Stores a value in a slot of the declared model. */
  put(ids: Int32Array, slot: number, value: unknown): void {
    const parts = this.#parts;
    const isSplit = this.isSplitAt(slot);
    ids[slot] = parts.intern(parts.kindAt[slot], isSplit ? null : value);
    if (!isSplit) return;
    for (const write of this.#writes(slot, value, null))
      ids[write.slot] = parts.intern(write.kind.ordinal, write.operand);
  }

  /** Returns the writes that store a split variable's value. Throws SplitWanted if the value does not fit the split. */
  #writes(slot: number, value: unknown, reader: PartReader | null): PartWrite[] {
    const writes: PartWrite[] = [];
    try {
      this.#splits.get(slot)!.write(value, reader, writes);
    } catch (error) {
      if (!(error instanceof PlanMismatch)) throw error;
      throw new SplitWanted({ ...this.plans, [this.#parts.kindAt[slot]]: UNSPLIT });
    }
    return writes;
  }

  /** Returns the operations of an outcome, with each assignment to a split variable replaced by writes to parts. */
  writesOf(operations: readonly Operation[], source: ObservedSource): readonly (Operation | PartWrite)[] {
    if (!this.isSplit) return operations;
    const reader = this.#readers.get(source) ?? null;
    return operations.flatMap((one): (Operation | PartWrite)[] =>
      this.isSplitAt(one.slot) ? this.#writes(one.slot, one.operand, reader) : [one],
    );
  }

  /** Copies the argument of an action without the proxies of split collections; for those of records, see detached.ts. */
  withoutProxies({ computed, members }: ActionDefinition, argument: unknown): unknown {
    if (!this.isSplit || computed.length === 0 || members !== undefined) return argument;
    const { codec } = this.#parts;
    const copy = (value: unknown): unknown => {
      if (Array.isArray(value) && !(value instanceof Unordered)) return value.map(copy);
      return isImmutable(value) || isValueObject(value) ? codec.decode(codec.encode(value)) : value;
    };
    const bound = argumentsOf(argument as Record<string, unknown>);
    for (const { name } of computed) bound[name] = copy(bound[name]);
    return bound;
  }

  /**
   * Throws if a split collection has used two different keys that Immutable.js considers equal; see equal-messages.ts.
   * Covers all keys ever stored or looked up, because both intern the key. Runs in the serial section.
   */
  expectDistinctKeys(): void {
    const parts = this.#parts;
    for (const { ordinal, name, isBucket } of this.#model.variables) {
      if (!isBucket) continue;
      const kind = parts.keyKindOf(ordinal);
      const seen = ImmutableMap<unknown, number>().asMutable();
      for (let id = 0; id < parts.countOf(kind); id++) {
        const key = parts.value(kind, id);
        const other = seen.get(key);
        if (other === undefined) seen.set(key, id);
        else if (parts.compare(kind, id, other) !== 0)
          throw new RuleError(
            `${name} has two values that differ only in the type of a record or collection, so Immutable.js treats them as equal; add a field that distinguishes the values`,
          );
      }
    }
  }
}

/** Maps a split collection's slots to its last result of `entries`. `buckets`: the ids that gave that result. */
const lastEntries = new WeakMap<
  readonly number[],
  { readonly parts: PartStore; readonly buckets: string; readonly entries: readonly CollectionEntry[] }
>();

/** Reads the parts of split variables in a state, and reports each read to `source` unless that is null. */
function stateReader(
  parts: PartStore,
  ids: Int32Array,
  isReversed: boolean,
  source: ObservedSource | null,
): PartReader {
  return { isReversed, part, entry, size, entries, assertOpen: () => source?.assertOpen() };

  function part(slot: number): unknown {
    return source === null ? parts.value(parts.kindAt[slot], ids[slot], isReversed) : source.read(slot);
  }

  function entry(slot: number, key: unknown): CollectionEntry | null {
    const kind = parts.kindAt[slot];
    const id = idOfKey(kind, key);
    source?.note(slot, fieldOfKey(id));
    const found = parts.member(kind, ids[slot], KEY_POSITION + id);
    return found === 0
      ? null
      : (parts.value(parts.messageKindAt(slot), found - 1, isReversed) as CollectionEntry);
  }

  function idOfKey(kind: number, key: unknown): number {
    try {
      return parts.intern(parts.keyKindOf(kind), key);
    } catch (error) {
      // Use a RuleError: a `try` in the spec cannot suppress it, and it is not reported as an exception of the spec.
      throw error instanceof CapacityError ? new RuleError(`finds ${error.message}`) : error;
    }
  }

  function size(slot: number): number {
    source?.note(slot, SIZE);
    return parts.member(parts.kindAt[slot], ids[slot], SIZE_POSITION);
  }

  function entries(slots: readonly number[]): readonly CollectionEntry[] {
    for (const slot of slots) source?.note(slot, null);
    if (isReversed) return sorted(slots);
    const buckets = slots.map((slot) => ids[slot]).join();
    const last = lastEntries.get(slots);
    if (last?.parts === parts && last.buckets === buckets) return last.entries;
    const all = sorted(slots);
    lastEntries.set(slots, { parts, buckets, entries: all });
    return all;
  }

  function sorted(slots: readonly number[]): CollectionEntry[] {
    const all = slots.flatMap((slot) => {
      const kind = parts.kindAt[slot];
      const entryKind = parts.messageKindAt(slot);
      return parts.messagesIn(kind, ids[slot], false).map((id) => ({
        value: parts.value(entryKind, id, isReversed) as CollectionEntry,
        bytes: parts.bytesOf(parts.keyKindOf(kind), parts.member(entryKind, id, KEY_OF_ENTRY)),
      }));
    });
    return all.sort((a, b) => compareBytes(a.bytes, b.bytes)).map(({ value }) => value);
  }
}
