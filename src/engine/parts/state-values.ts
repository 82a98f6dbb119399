/** Turns the ids of a state's parts into the values of the spec's variables and back, whether variables are split or not. */
import { Map as ImmutableMap, isImmutable } from "immutable";
import { RuleError } from "../../spec/errors.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Operation } from "../../spec/state/state.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import { argumentsOf, isValueObject } from "../../spec/values/value.ts";
import type { ObservedParts, ObservedSource, PartAt } from "../evaluation/observe.ts";
import { fieldOfKey, KEY_OF_ENTRY, KEY_POSITION, SIZE, SIZE_POSITION } from "../split/key-reads.ts";
import { type Plans, UNSPLIT } from "../split/plan.ts";
import { type Entry, Misfit, type PartReader, type Split, type Write } from "../split/split.ts";
import { splittingOf } from "../split/split-model.ts";
import { SplitWanted } from "../split/split-wanted.ts";
import { compareBytes } from "./codec.ts";
import { CapacityError, type PartStore } from "./part-store.ts";

export class StateValues {
  /** The model as the spec declares it. */
  readonly declared: Model;
  readonly plans: Plans;
  readonly isSplit: boolean;
  readonly #model: Model;
  readonly #parts: PartStore;
  readonly #splits: ReadonlyMap<number, Split>;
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

  /** Returns a state for a function whose reads are observed. */
  observed(ids: Int32Array, isReversed = false): ObservedParts {
    const parts = this.#parts.observed(ids, isReversed);
    if (!this.isSplit) return parts;
    const view = (location: number, source: ObservedSource): unknown => {
      const split = this.#splits.get(location);
      if (split === undefined) return undefined;
      if (!this.#readers.has(source))
        this.#readers.set(source, new StateReader(this.#parts, ids, isReversed, source));
      return split.view(this.#readers.get(source)!);
    };
    return { ...parts, split: { view, firstPart: this.declared.locationCount } };
  }

  /** Returns a state as whole values, by the locations of the declared model. */
  whole(ids: Int32Array, isReversed = false): PartAt {
    const reader = new StateReader(this.#parts, ids, isReversed, null);
    const joined = new Map<number, unknown>();
    return (location) => {
      const split = this.#splits.get(location);
      if (split === undefined) return reader.part(location);
      if (!joined.has(location)) {
        const { codec } = this.#parts;
        const value = split.joined(reader);
        // The audit gets a value as a search on whole values would: equal parts are not one object there.
        joined.set(location, isReversed ? codec.decode(codec.encode(value), true) : value);
      }
      return joined.get(location);
    };
  }

  all(ids: Int32Array): unknown[] {
    const partAt = this.whole(ids);
    return Array.from({ length: this.declared.locationCount }, (_, location) => partAt(location));
  }

  /** Whether the variable at a location is split, so that the id there says nothing about its value. */
  isSplitAt(location: number): boolean {
    return this.#splits.has(location);
  }

  /** Returns the encoding of the value at a location of the declared model. */
  bytesAt(ids: Int32Array, location: number): Uint8Array {
    const parts = this.#parts;
    return this.isSplitAt(location)
      ? parts.codec.encode(this.whole(ids)(location))
      : parts.bytesOf(parts.kindAt[location], ids[location]);
  }

  /** Puts a value at a location of the declared model into a state. */
  put(ids: Int32Array, location: number, value: unknown): void {
    const parts = this.#parts;
    const isSplit = this.isSplitAt(location);
    ids[location] = parts.intern(parts.kindAt[location], isSplit ? null : value);
    if (!isSplit) return;
    for (const write of this.#writes(location, value, null))
      ids[write.location] = parts.intern(write.kind.ordinal, write.operand);
  }

  /** Returns the writes that store a value of a split variable. Throws a SplitWanted if it does not fit the plan. */
  #writes(location: number, value: unknown, reader: PartReader | null): Write[] {
    const writes: Write[] = [];
    try {
      this.#splits.get(location)!.write(value, reader, writes);
    } catch (error) {
      if (!(error instanceof Misfit)) throw error;
      throw new SplitWanted({ ...this.plans, [this.#parts.kindAt[location]]: UNSPLIT });
    }
    return writes;
  }

  /** Returns the operations of an outcome, with writes to parts in place of assignments to split variables. */
  writesOf(operations: readonly Operation[], source: ObservedSource): readonly (Operation | Write)[] {
    if (!this.isSplit) return operations;
    const reader = this.#readers.get(source) ?? null;
    return operations.flatMap((one): (Operation | Write)[] =>
      this.isSplitAt(one.location) ? this.#writes(one.location, one.operand, reader) : [one],
    );
  }

  /** Returns the argument of a run without views, which cannot be read when the run is over. */
  lasting({ computed, members }: ActionDefinition, argument: unknown): unknown {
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
   * Throws if buckets have told two keys apart that a Set or Map takes for one; see equal-messages.ts. Every key that was
   * stored or asked for has an id. Serial.
   */
  expectDistinctKeys(): void {
    const parts = this.#parts;
    for (const { ordinal, name, isBucket } of this.#model.kinds) {
      if (!isBucket) continue;
      const kind = parts.keyKindOf(ordinal);
      const seen = ImmutableMap<unknown, number>().asMutable();
      for (let id = 0; id < parts.countOf(kind); id++) {
        const key = parts.value(kind, id);
        const other = seen.get(key);
        if (other === undefined) seen.set(key, id);
        else if (parts.compare(kind, id, other) !== 0)
          throw new RuleError(`${name} has values of different types that Immutable.js calls equal`);
      }
    }
  }
}

/** By the locations of a collection: the entries that were read last, with the ids of their buckets. */
const lastEntries = new WeakMap<
  readonly number[],
  { readonly parts: PartStore; readonly buckets: string; readonly entries: readonly Entry[] }
>();

/** Reads the parts of split variables in a state, and tells the source of a run, if there is one. */
class StateReader implements PartReader {
  readonly isReversed: boolean;
  readonly #parts: PartStore;
  readonly #ids: Int32Array;
  readonly #source: ObservedSource | null;

  constructor(parts: PartStore, ids: Int32Array, isReversed: boolean, source: ObservedSource | null) {
    this.#parts = parts;
    this.#ids = ids;
    this.isReversed = isReversed;
    this.#source = source;
  }

  #value(kind: number, id: number): unknown {
    return this.isReversed ? this.#parts.valueReversed(kind, id) : this.#parts.value(kind, id);
  }

  part(location: number): unknown {
    if (this.#source !== null) return this.#source.read(location);
    return this.#value(this.#parts.kindAt[location], this.#ids[location]);
  }

  entry(location: number, key: unknown): Entry | null {
    const parts = this.#parts;
    const kind = parts.kindAt[location];
    const id = this.#idOfKey(kind, key);
    this.#source?.note(location, fieldOfKey(id));
    const found = parts.member(kind, this.#ids[location], KEY_POSITION + id);
    return found === 0 ? null : (this.#value(parts.messageKindAt(location), found - 1) as Entry);
  }

  #idOfKey(kind: number, key: unknown): number {
    try {
      return this.#parts.intern(this.#parts.keyKindOf(kind), key);
    } catch (error) {
      // A function of the spec is running, and must neither catch this error nor be blamed for it.
      throw error instanceof CapacityError ? new RuleError(`finds ${error.message}`) : error;
    }
  }

  size(location: number): number {
    this.#source?.note(location, SIZE);
    return this.#parts.member(this.#parts.kindAt[location], this.#ids[location], SIZE_POSITION);
  }

  entries(locations: readonly number[]): readonly Entry[] {
    for (const location of locations) this.#source?.note(location, null);
    if (this.isReversed) return this.#sorted(locations);
    const buckets = locations.map((location) => this.#ids[location]).join();
    const last = lastEntries.get(locations);
    if (last?.parts === this.#parts && last.buckets === buckets) return last.entries;
    const entries = this.#sorted(locations);
    lastEntries.set(locations, { parts: this.#parts, buckets, entries });
    return entries;
  }

  #sorted(locations: readonly number[]): Entry[] {
    const parts = this.#parts;
    const all = locations.flatMap((location) => {
      const kind = parts.kindAt[location];
      const entries = parts.messageKindAt(location);
      return parts.messagesIn(kind, this.#ids[location], false).map((entry) => ({
        entry: this.#value(entries, entry) as Entry,
        bytes: parts.bytesOf(parts.keyKindOf(kind), parts.member(entries, entry, KEY_OF_ENTRY)),
      }));
    });
    return all.sort((a, b) => compareBytes(a.bytes, b.bytes)).map(({ entry }) => entry);
  }

  assertOpen(): void {
    this.#source?.assertOpen();
  }
}
