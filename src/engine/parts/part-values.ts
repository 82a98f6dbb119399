/** Converts between values and the ids of parts. Each worker decodes lazily, into bounded caches of its own. */
import { Map as ImmutableMap, isRecord, List } from "immutable";
import { fieldNamesOf } from "../../spec/values/field-names.ts";
import { findRecordType, type RecordType, recordTypeOf } from "../../spec/values/record-types.ts";
import { isValueObject, unfinishedValue } from "../../spec/values/value.ts";
import { type ObservedParts, SHAPE } from "../evaluation/observe.ts";
import { KEY_POSITION, keyOfField, SIZE, SIZE_POSITION } from "../split/key-reads.ts";
import { atPath, compareBytes } from "./codec.ts";
import { PartCache } from "./part-cache.ts";
import type { PartShape, StoredKind } from "./part-kinds.ts";
import { PartTable, ROW } from "./part-table.ts";
import { STRING_LENGTH_MAX } from "./reader.ts";
import { sortPairs } from "./words.ts";

/** Size of each of the two generations of the value cache, in encoded bytes. Decoded, they take about 4 times more. */
const DECODED_BYTES_MAX = 2 ** 24;
/** Size of each of the two generations of the cache of `valueReversed`, in encoded bytes. */
const REVERSED_BYTES_MAX = 2 ** 20;

/** Estimated overhead of a cached value, in bytes. */
const VALUE_BYTES = 64;

/** Number of small primitives whose ids a worker caches for each part kind. */
const PRIMITIVES_MAX = 10_000;

export const EMPTY_LINK = 0;

/** The shape of a value that is not a record or value object. Its part has one member: the value itself. */
const WHOLE = "whole";

export class PartValues extends PartTable {
  readonly #values = new PartCache<unknown>(DECODED_BYTES_MAX);
  readonly #reversed = new PartCache<unknown>(REVERSED_BYTES_MAX);

  /** Empties the table and interns the empty links. Runs in the serial section, before the search. */
  reset(): void {
    this.beginEmpty();
    for (const { ordinal, declared } of this.kinds)
      if (
        declared !== null &&
        declared.rules !== null &&
        this.intern(ordinal, declared.initial([])) !== EMPTY_LINK
      )
        throw new Error(`bug in dscheck: an empty link of the network ${declared.name} is stored wrongly`);
  }

  intern(kind: number, value: unknown): number {
    const stored = this.kinds[kind];
    if (stored.form === "value") return this.#internValue(stored, value);
    const known = this.#knownId(stored, value);
    if (known !== undefined) return known;
    const words: number[] = [];
    if (stored.form === "fields") this.#fieldWords(stored, value, words);
    else if (stored.form === "ordered")
      for (const m of value as List<unknown>) words.push(this.intern(stored.members, m));
    else
      for (const [m, count] of value as ImmutableMap<unknown, number>)
        words.push(this.intern(stored.members, m), count);
    return this.internCollection(stored, stored.form === "unordered" ? sortPairs(words) : words);
  }

  /** Like `intern`, given the encoding of a value that has no fields. */
  internEncoded(kind: number, bytes: Uint8Array): number {
    const stored = this.kinds[kind];
    const members = this.kinds[stored.members];
    return this.internCollection(stored, [
      this.#internValue(members, WHOLE),
      this.internBytes(members, bytes),
    ]);
  }

  /** Returns a value's cached id. An object is cached only if this worker decoded it, as other objects may change. */
  #knownId(stored: StoredKind, value: unknown): number | undefined {
    return typeof value === "object" && value !== null
      ? stored.objects.get(value)
      : stored.primitives.get(value);
  }

  #internValue(stored: StoredKind, value: unknown, outerLevels = 0): number {
    const known = this.#knownId(stored, value);
    if (known !== undefined) return known;
    const id = this.internBytes(stored, this.codec.encodeInPlace(value, outerLevels));
    if (isSmall(value) && stored.primitives.size < PRIMITIVES_MAX) stored.primitives.set(value, id);
    return id;
  }

  /** Appends the ids of a value's shape and fields to `words`. */
  #fieldWords(stored: StoredKind, value: unknown, words: number[]): void {
    const members = this.kinds[stored.members];
    if (isRecord(value)) {
      const type = recordTypeOf(value as never);
      words.push(this.#shapeId(members, type, type.fields));
      for (const field of type.fields)
        words.push(this.internField(members, field, value.get(field as never)));
    } else if (isValueObject(value)) {
      if (Object.getOwnPropertySymbols(value).length > 0) this.codec.encode(value);
      const fields = fieldNamesOf(value);
      words.push(this.#shapeId(members, null, fields));
      for (const field of fields) words.push(this.internField(members, field, value[field]));
    } else words.push(this.#internValue(members, WHOLE), this.#internValue(members, value));
  }

  /** Returns the id of a shape. A shape is interned like a field value, as the List [type name or null, ...fields]. */
  #shapeId(members: StoredKind, type: RecordType | null, fields: readonly string[]): number {
    const key = type ?? fields;
    let id = members.shapeIds.get(key);
    if (id === undefined) {
      id = this.#internValue(members, List<string | null>([type === null ? null : type.name, ...fields]));
      members.shapeIds.set(key, id);
    }
    return id;
  }

  /** Returns the shape with this id. A shape id is the first word of a part that has fields. */
  #shapeOf(stored: StoredKind, id: number): PartShape {
    const known = stored.shapes[id];
    if (known !== undefined) return known;
    const described = this.value(stored.members, id) as string | List<string | null>;
    const [name = null, ...fields] = described === WHOLE ? [] : described;
    const names = fields as string[];
    const shape: PartShape = {
      type: name === null ? null : findRecordType(name, names)!,
      fields: described === WHOLE ? null : names,
      positions: new Map(names.map((field, at) => [field, at + 1])),
    };
    stored.shapes[id] = shape;
    return shape;
  }

  /** Returns the position of a field among the members of a part: 0 for SHAPE, -1 for the whole part. */
  positionOf(kind: number, id: number, field: string | null): number {
    if (field === null) return -1;
    if (this.isBucket(kind)) return field === SIZE ? SIZE_POSITION : KEY_POSITION + keyOfField(field);
    return field === SHAPE ? 0 : this.shapeAt(this.kinds[kind], id).positions.get(field)!;
  }

  shapeAt(stored: StoredKind, id: number): PartShape {
    return this.#shapeOf(stored, this.member(stored.ordinal, id, 0));
  }

  /** Gives a spec function access to the state `ids`. Reading one field does not decode the rest of its record. */
  observed(
    ids: Int32Array,
    reversed = false,
  ): Required<Pick<ObservedParts, "value" | "recordType" | "field">> {
    const { kindAt } = this;
    return {
      value: (at) => this.value(kindAt[at], ids[at], reversed),
      recordType: (at) => {
        const stored = this.kinds[kindAt[at]];
        return stored.form === "fields" ? this.shapeAt(stored, ids[at]).type : null;
      },
      field: (at, field) => {
        const stored = this.kinds[kindAt[at]];
        const position = this.shapeAt(stored, ids[at]).positions.get(field)!;
        return this.value(stored.members, this.member(stored.ordinal, ids[at], position), reversed);
      },
    };
  }

  internField(members: StoredKind, field: string, value: unknown): number {
    try {
      // The record counts towards the limit on nesting, because a trace encodes it whole.
      return this.#internValue(members, value, 1);
    } catch (error) {
      throw atPath(field, error);
    }
  }

  messageCount(network: number): number {
    return this.storedCount(this.kinds[network].members);
  }

  internMessage(network: number, value: unknown): number {
    return this.intern(this.kinds[network].members, value);
  }

  /**
   * Returns the value of a part. A mailbox is a Map from message to count, and a channel is a List. The audit sets
   * `reversed`, to get unordered collections that were filled in reverse order.
   */
  value(kind: number, id: number, reversed = false): unknown {
    const cache = reversed ? this.#reversed : this.#values;
    const known = cache.get(kind, id);
    if (known !== undefined) return known;
    const stored = this.kinds[kind];
    const made = this.#decode(stored, id, reversed);
    const length = this.memory.arena[this.rowOf(kind, id) + ROW.length];
    cache.put(kind, id, made, VALUE_BYTES + (stored.form === "value" ? length : 4 * length));
    if (!reversed && typeof made === "object" && made !== null) stored.objects.set(made, id);
    return made;
  }

  valueReversed(kind: number, id: number): unknown {
    return this.value(kind, id, true);
  }

  message(network: number, id: number): unknown {
    return this.value(this.kinds[network].members, id);
  }

  messageReversed(network: number, id: number): unknown {
    return this.valueReversed(this.kinds[network].members, id);
  }

  #decode(stored: StoredKind, id: number, reversed: boolean): unknown {
    const row = this.rowOf(stored.ordinal, id);
    const { arena } = this.memory;
    const length = arena[row + ROW.length];
    const start = row + this.contentOffset(stored);
    if (stored.form === "value") return this.codec.decode(this.bytesOf(stored.ordinal, id), reversed);
    const { members } = stored;
    const memberAt = (at: number): unknown => this.value(members, arena[start + at], reversed);
    if (stored.form === "fields") {
      const { type, fields } = this.#shapeOf(stored, arena[start]);
      if (fields === null) return memberAt(1);
      // The object has no prototype, so that __proto__ is an ordinary field.
      const made: Record<string, unknown> = type === null ? unfinishedValue() : Object.create(null);
      for (let at = 0; at < fields.length; at++) made[fields[at]] = memberAt(at + 1);
      return type === null ? Object.freeze(made) : type.make(made);
    }
    if (stored.form === "ordered") return List(this.content(stored, id).map((_, at) => memberAt(at)));
    // Sorting encodes the messages, and most links hold just one.
    if (length === 2) return ImmutableMap([[memberAt(0), arena[start + 1]]]);
    const entries = Array.from({ length: length / 2 }, (_, n) => ({
      bytes: this.bytesOf(members, arena[start + 2 * n]),
      entry: [memberAt(2 * n), arena[start + 2 * n + 1]] as [unknown, number],
    }));
    entries.sort((a, b) => (reversed ? compareBytes(b.bytes, a.bytes) : compareBytes(a.bytes, b.bytes)));
    return ImmutableMap(entries.map(({ entry }) => entry));
  }

  bytesOf(kind: number, id: number): Uint8Array {
    return this.viewOf(kind, id).slice();
  }

  /** Returns the encoding of a part. Unlike the result of `bytesOf`, it may be a view of shared memory. */
  viewOf(kind: number, id: number): Uint8Array {
    const stored = this.kinds[kind];
    // A value without fields is the only member of its part, and has the same encoding.
    if (stored.form === "fields" && this.shapeAt(stored, id).fields === null)
      return this.viewOf(stored.members, this.member(kind, id, 1));
    if (stored.form !== "value") return this.codec.encode(this.value(kind, id));
    const row = this.rowOf(kind, id);
    const { arena } = this.memory;
    return new Uint8Array(arena.buffer, 4 * (row + this.contentOffset(stored)), arena[row + ROW.length]);
  }

  /** Returns all values of a variable, or all messages of a network, in any order; null if there are over `max`. */
  valuesOf(kind: number, max: number): unknown[] | null {
    const { form, members } = this.kinds[kind];
    const of = form === "ordered" || form === "unordered" ? members : kind;
    const count = this.countOf(of);
    return count > max ? null : Array.from({ length: count }, (_, id) => this.value(of, id));
  }

  /**
   * Returns the ids of all messages in a mailbox, or the id of the first message in a channel.
   * With `delivered`, it includes the messages of a mailbox that have no copies left.
   */
  messagesIn(kind: number, id: number, delivered: boolean): number[] {
    const stored = this.kinds[kind];
    const row = this.rowOf(kind, id);
    const { arena } = this.memory;
    const length = arena[row + ROW.length];
    const start = row + this.contentOffset(stored);
    if (stored.form === "ordered") return length === 0 ? [] : [arena[start]];
    const ids: number[] = [];
    for (let at = 0; at < length; at += 2)
      if (delivered || arena[start + at + 1] > 0) ids.push(arena[start + at]);
    return ids;
  }

  /** Returns the id + 1 of the first message of a channel; 0 if the channel is empty. */
  head(kind: number, id: number): number {
    const isEmpty = this.memory.arena[this.rowOf(kind, id) + ROW.length] === 0;
    return isEmpty ? 0 : this.member(kind, id, 0) + 1;
  }

  /** Compares two parts of one kind by content: by hash, then by encoding. */
  compare(kind: number, a: number, b: number): number {
    if (a === b) return 0;
    const { arena } = this.memory;
    const ra = this.rowOf(kind, a);
    const rb = this.rowOf(kind, b);
    const low = arena[ra + ROW.hashLow] - arena[rb + ROW.hashLow];
    if (low !== 0) return low;
    const high = arena[ra + ROW.hashHigh] - arena[rb + ROW.hashHigh];
    if (high !== 0) return high;
    return compareBytes(this.viewOf(kind, a), this.viewOf(kind, b));
  }

  /** Returns the id of a link without its ignored messages. */
  filtered(kind: number, id: number, isIgnored: (message: number) => boolean): number {
    const stored = this.kinds[kind];
    const words = this.content(stored, id);
    const step = stored.form === "unordered" ? 2 : 1;
    const remaining: number[] = [];
    for (let at = 0; at < words.length; at += step)
      if (!isIgnored(words[at])) for (let n = 0; n < step; n++) remaining.push(words[at + n]);
    return remaining.length === words.length ? id : this.internCollection(stored, remaining);
  }

  /** Returns the id of the part in a slot or, if `field` is not null, of that field's value. */
  found(ids: Int32Array, slot: number, field: string | null): number {
    const kind = this.kindAt[slot];
    const id = ids[slot];
    return field === null ? id : this.member(kind, id, this.positionOf(kind, id, field));
  }

  messageKindAt(link: number): number {
    return this.kinds[this.kindAt[link]].members;
  }

  /** Returns the part kind of the id that `found` returns. */
  kindFound(slot: number, field: string | null): number {
    const kind = this.kindAt[slot];
    return field === null ? kind : this.kinds[kind].members;
  }
}

function isSmall(value: unknown): boolean {
  if (typeof value === "string") return value.length <= STRING_LENGTH_MAX;
  return value === null || (typeof value !== "object" && typeof value !== "bigint");
}
