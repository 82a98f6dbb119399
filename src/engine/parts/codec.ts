/**
 * The canonical encoding of values: two values are the same part of a state exactly if their bytes are equal.
 *
 * Unordered collections are sorted by the encodings of their members and record types are named, so the bytes do not
 * depend on how a value was built. Immutable's equality is not used: it equates records of different types with equal
 * fields. Model values go through a Naming, which renames them for symmetry or hides them for signatures.
 */
import {
  Map as ImmutableMap,
  Set as ImmutableSet,
  isCollection,
  isList,
  isMap,
  isOrdered,
  isRecord,
  isSeq,
  isSet,
  isStack,
  List,
  OrderedMap,
  OrderedSet,
  Stack,
} from "immutable";
import { RuleError, ValueError } from "../../spec/errors.ts";
import { fieldNamesOf } from "../../spec/values/field-names.ts";
import { type Id, type IdSet, indexOfId, isId, ModelValue, membersOf } from "../../spec/values/ids.ts";
import { factoryOfCopy, findRecordType, recordTypeOf } from "../../spec/values/record-types.ts";
import { TAG } from "../../spec/values/tags.ts";
import { isPlainObject, isValueObject, unfinishedValue } from "../../spec/values/value.ts";

/** Returns the number that encodes a model value: its index, its index after renaming, or its symmetry colour. */
export type Naming = (setOrdinal: number, index: number) => number;

const utf8 = new TextEncoder();
/** A leading byte order mark is part of the string, so the decoder must keep it. */
const fromUtf8 = new TextDecoder("utf-8", { ignoreBOM: true });

const LONE_SURROGATE = /\p{Surrogate}/u;

/** Limits of the caches of encoded and decoded strings. Field names and string constants recur often. */
const STRINGS_MAX = 10_000;
export const STRING_LENGTH_MAX = 256;
const bytesOfString = new Map<string, Uint8Array>();
const stringsByHash = new Map<number, { readonly bytes: Uint8Array; readonly text: string }>();

function encodeString(text: string): Uint8Array {
  let bytes = bytesOfString.get(text);
  if (bytes === undefined) {
    // UTF-8 encodes every lone surrogate as U+FFFD, so different strings would get the same encoding.
    if (LONE_SURROGATE.test(text))
      throw new ValueError("is a string with an unpaired UTF-16 surrogate, which cannot be part of a state");
    bytes = utf8.encode(text);
    if (text.length <= STRING_LENGTH_MAX && bytesOfString.size < STRINGS_MAX) bytesOfString.set(text, bytes);
  }
  return bytes;
}

function decodeString(bytes: Uint8Array, from: number, length: number): string {
  if (length > STRING_LENGTH_MAX) return fromUtf8.decode(bytes.subarray(from, from + length));
  let hash = length;
  for (let at = from; at < from + length; at++) hash = Math.imul(hash ^ bytes[at], 0x01000193);
  const known = stringsByHash.get(hash);
  if (known !== undefined && known.bytes.length === length) {
    let at = 0;
    while (at < length && known.bytes[at] === bytes[from + at]) at++;
    if (at === length) return known.text;
  }
  const own = bytes.slice(from, from + length);
  const text = fromUtf8.decode(own);
  if (stringsByHash.size < STRINGS_MAX) stringsByHash.set(hash, { bytes: own, text });
  return text;
}

/** Larger integers are written as doubles: zigzag encoding multiplies by 2, and the result would not be exact. */
const INTEGER_MAX = 2 ** 51;

/** Values are written, read and printed by recursion, so their depth is limited. */
const NESTING_MAX = 1000;

export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length);
  for (let at = 0; at < length; at++) {
    const difference = a[at] - b[at];
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

/** Prefixes the path in a ValueError with `path`. Returns other errors unchanged. */
export function atPath(path: string, error: unknown): unknown {
  if (!(error instanceof ValueError)) return error;
  const { message } = error;
  return new ValueError(
    message.startsWith("at ") ? `at ${path}.${message.slice(3)}` : `at ${path}: ${message}`,
  );
}

export class Codec {
  readonly #sets: readonly IdSet[];
  readonly #ordinals = new Map<string, number>();
  #bytes = new Uint8Array(256);
  #length = 0;
  #nesting = 0;
  #isWriting = false;
  #naming: Naming | null = null;
  readonly #double = new DataView(new ArrayBuffer(8));

  readonly #isOfCopy: boolean;

  /** With `isOfCopy`, decodes records with the types of the spec's second copy, which the cross-check loads. */
  constructor(sets: readonly IdSet[], isOfCopy = false) {
    this.#isOfCopy = isOfCopy;
    this.#sets = sets;
    for (const set of sets) this.#ordinals.set(set.name, set.ordinal);
  }

  /** Returns the canonical bytes of a value. Throws a ValueError with the path of any unsupported value in it. */
  encode(value: unknown, naming: Naming | null = null): Uint8Array {
    // This call can be nested: encoding a proxy reads its content, and that read may call `encode` for a key.
    if (this.#isWriting) return new Codec(this.#sets).encode(value, naming);
    this.#length = 0;
    this.#nesting = 0;
    this.#naming = naming;
    this.#isWriting = true;
    try {
      this.#write(value);
    } finally {
      this.#isWriting = false;
    }
    return this.#bytes.slice(0, this.#length);
  }

  /** With `reversed`, inserts the members of unordered collections in the opposite order. */
  decode(bytes: Uint8Array, reversed = false): unknown {
    return new Reader(bytes, this.#sets, reversed, this.#isOfCopy).read();
  }

  /** Returns `encode(decode(bytes), naming)`, without building the value. */
  renamed(bytes: Uint8Array, naming: Naming): Uint8Array {
    if (this.#isWriting) return new Codec(this.#sets).renamed(bytes, naming);
    this.#length = 0;
    this.#nesting = 0;
    this.#naming = naming;
    this.#copy(new Cursor(bytes));
    return this.#bytes.slice(0, this.#length);
  }

  /** Copies the next encoded value, and applies the naming to it. */
  #copy(from: Cursor): void {
    const tag = from.bytes[from.at++];
    this.#byte(tag);
    if (tag <= TAG.undefined) return;
    if (tag === TAG.double) return this.#copyBytes(from, 8);
    if (tag === TAG.record) this.#copyBytes(from, this.#copyNumber(from));
    const number = this.#copyNumber(from);
    switch (tag) {
      case TAG.integer:
        return;
      case TAG.string:
      case TAG.bigint:
        return this.#copyBytes(from, number);
      case TAG.modelValue:
        return this.#varint(this.#naming!(number, from.varint()));
      case TAG.orderedId:
        return this.#varint(from.varint());
    }
    this.#nest();
    const starts: number[] | null = number > 1 && (tag === TAG.set || tag === TAG.map) ? [] : null;
    for (let left = number; left > 0; left--) {
      starts?.push(this.#length);
      if (tag === TAG.record || tag === TAG.object) this.#copyBytes(from, this.#copyNumber(from));
      else if (tag === TAG.map || tag === TAG.orderedMap) this.#copy(from);
      this.#copy(from);
    }
    this.#nesting--;
    if (starts !== null) this.#sort(starts);
  }

  #copyNumber(from: Cursor): number {
    const number = from.varint();
    this.#varint(number);
    return number;
  }

  #copyBytes(from: Cursor, count: number): void {
    for (let left = count; left > 0; left--) this.#byte(from.bytes[from.at++]);
  }

  #byte(byte: number): void {
    if (this.#length === this.#bytes.length) {
      const larger = new Uint8Array(this.#bytes.length * 2);
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    this.#bytes[this.#length++] = byte;
  }

  #varint(number: number): void {
    let rest = number;
    while (rest >= 0x80) {
      this.#byte((rest % 0x80) | 0x80);
      rest = Math.floor(rest / 0x80);
    }
    this.#byte(rest);
  }

  #raw(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length; at++) this.#byte(bytes[at]);
  }

  #string(text: string): void {
    const bytes = encodeString(text);
    this.#varint(bytes.length);
    this.#raw(bytes);
  }

  #write(value: unknown): void {
    switch (typeof value) {
      case "boolean":
        return this.#byte(value ? TAG.true : TAG.false);
      case "undefined":
        return this.#byte(TAG.undefined);
      case "number":
        return this.#number(value);
      case "string":
        this.#byte(TAG.string);
        return this.#string(value);
      case "bigint":
        this.#byte(TAG.bigint);
        return this.#string(value.toString());
      case "object":
        if (value === null) return this.#byte(TAG.null);
        this.#nest();
        this.#object(value);
        this.#nesting--;
        return;
      default:
        throw new ValueError(`is a ${typeof value}, which cannot be part of a state`);
    }
  }

  #nest(): void {
    // Throw a RuleError, because the message of a ValueError would list a path with a thousand levels.
    if (++this.#nesting > NESTING_MAX)
      throw new RuleError(
        `is nested more than ${NESTING_MAX} levels deep; use a List instead of a chain of nested values`,
      );
  }

  #number(number: number): void {
    if (Number.isSafeInteger(number) && Math.abs(number) <= INTEGER_MAX) {
      this.#byte(TAG.integer);
      return this.#varint(number >= 0 ? number * 2 : -number * 2 - 1);
    }
    if (Number.isNaN(number)) throw new ValueError("is NaN, which cannot be part of a state");
    this.#byte(TAG.double);
    this.#double.setFloat64(0, number);
    for (let at = 0; at < 8; at++) this.#byte(this.#double.getUint8(at));
  }

  #object(value: object): void {
    if (isId(value)) return this.#id(value);
    if (isValueObject(value)) {
      if (Object.getOwnPropertySymbols(value).length > 0)
        throw new ValueError("has a field whose key is a symbol, which cannot be part of a state");
      return this.#fields(TAG.object, "", fieldNamesOf(value), value);
    }
    if (isRecord(value)) {
      const type = recordTypeOf(value as never);
      return this.#fields(TAG.record, type.name, type.fields, value.toObject());
    }
    if (isSeq(value)) throw new ValueError("is a lazy sequence; convert it to a List, Set or Map");
    if (isCollection(value)) return this.#collection(value);
    if (isPlainObject(value))
      throw new ValueError("is a plain object; wrap it as value({...}) or use a Record");
    if (Array.isArray(value)) throw new ValueError("is an array; use an Immutable.js List");
    if (typeof (value as { then?: unknown }).then === "function")
      throw new ValueError("is a promise, which cannot be part of a state; do not use async functions");
    const name = value.constructor?.name ?? "class";
    const instead = value instanceof Set || value instanceof Map ? `; use an Immutable.js ${name}` : "";
    throw new ValueError(`is a ${name} object, which cannot be part of a state${instead}`);
  }

  #id(id: Id): void {
    const ordinal = this.#ordinals.get(id.set);
    if (ordinal === undefined) throw new ValueError(`belongs to ${id.set}, an id set that this model lacks`);
    const naming = id instanceof ModelValue ? this.#naming : null;
    this.#byte(id instanceof ModelValue ? TAG.modelValue : TAG.orderedId);
    this.#varint(ordinal);
    this.#varint(naming === null ? indexOfId(id) : naming(ordinal, indexOfId(id)));
  }

  #fields(tag: number, name: string, fields: readonly string[], value: Record<string, unknown>): void {
    this.#byte(tag);
    if (tag === TAG.record) this.#string(name);
    this.#varint(fields.length);
    for (const field of fields) {
      this.#string(field);
      this.#within(field, value[field]);
    }
  }

  #within(path: string, value: unknown): void {
    try {
      this.#write(value);
    } catch (error) {
      throw atPath(path, error);
    }
  }

  #collection(value: object): void {
    if (isList(value) || isStack(value)) {
      const items = value as unknown as List<unknown>;
      this.#byte(isList(value) ? TAG.list : TAG.stack);
      this.#varint(items.size);
      let at = 0;
      for (const item of items) this.#within(String(at++), item);
    } else if (isSet(value)) {
      const ordered = isOrdered(value);
      this.#byte(ordered ? TAG.orderedSet : TAG.set);
      this.#members(ordered, value, (item) => this.#write(item));
    } else if (isMap(value)) {
      const ordered = isOrdered(value);
      this.#byte(ordered ? TAG.orderedMap : TAG.map);
      this.#members(ordered, value, (entry) => {
        const [key, item] = entry as [unknown, unknown];
        this.#write(key);
        this.#within("value", item);
      });
    } else {
      throw new ValueError(
        "is a kind of Immutable.js collection that cannot be part of a state; convert it with toList(), toSet() or toMap()",
      );
    }
  }

  /** Writes the count and the members, sorted by their encodings unless the collection is ordered. */
  #members(ordered: boolean, members: Members, write: (member: unknown) => void): void {
    this.#varint(members.size);
    const starts: number[] = [];
    for (const member of members) {
      starts.push(this.#length);
      write(member);
    }
    if (!ordered) this.#sort(starts);
  }

  /** Sorts the values that were written last, which begin at the offsets `starts`, by their encodings. */
  #sort(starts: number[]): void {
    const end = this.#length;
    const order = starts.map((_, n) => n);
    starts.push(end);
    const compare = (a: number, b: number): number => compareSpans(this.#bytes, starts, a, b);
    if (order.every((n) => n === 0 || compare(n - 1, n) <= 0)) return;
    // Append the sorted values, then move them over the unsorted ones.
    for (const n of order.sort(compare))
      for (let at = starts[n]; at < starts[n + 1]; at++) this.#byte(this.#bytes[at]);
    this.#bytes.copyWithin(starts[0], end, this.#length);
    this.#length = end;
  }
}

type Members = Iterable<unknown> & { readonly size: number };

/** Compares two spans of one array, in the order of `compareBytes`. Span n is from `starts[n]` to `starts[n + 1]`. */
function compareSpans(bytes: Uint8Array, starts: readonly number[], a: number, b: number): number {
  const lengthOfA = starts[a + 1] - starts[a];
  const lengthOfB = starts[b + 1] - starts[b];
  for (let at = 0; at < lengthOfA && at < lengthOfB; at++) {
    const difference = bytes[starts[a] + at] - bytes[starts[b] + at];
    if (difference !== 0) return difference;
  }
  return lengthOfA - lengthOfB;
}

/** A position in an encoding. */
class Cursor {
  readonly bytes: Uint8Array;
  at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  varint(): number {
    let number = 0;
    for (let scale = 1; ; scale *= 0x80) {
      const byte = this.bytes[this.at++];
      number += (byte & 0x7f) * scale;
      if (byte < 0x80) return number;
    }
  }
}

class Reader extends Cursor {
  readonly #sets: readonly IdSet[];
  readonly #reversed: boolean;
  readonly #isOfCopy: boolean;

  constructor(bytes: Uint8Array, sets: readonly IdSet[], reversed: boolean, isOfCopy: boolean) {
    super(bytes);
    this.#isOfCopy = isOfCopy;
    this.#sets = sets;
    this.#reversed = reversed;
  }

  read(): unknown {
    const tag = this.bytes[this.at++];
    switch (tag) {
      case TAG.null:
        return null;
      case TAG.false:
        return false;
      case TAG.true:
        return true;
      case TAG.undefined:
        return undefined;
      case TAG.integer: {
        const coded = this.varint();
        return coded % 2 === 0 ? coded / 2 : -(coded + 1) / 2;
      }
      case TAG.double: {
        const view = new DataView(this.bytes.buffer, this.bytes.byteOffset + this.at, 8);
        this.at += 8;
        return view.getFloat64(0);
      }
      case TAG.string:
        return this.#string();
      case TAG.bigint:
        return BigInt(this.#string());
      case TAG.modelValue:
      case TAG.orderedId: {
        const set = this.#sets[this.varint()];
        return membersOf(set)[this.varint()];
      }
      case TAG.list:
        return List(this.#items());
      case TAG.stack:
        return Stack(this.#items());
      case TAG.set:
        return ImmutableSet(this.#unordered(this.#items()));
      case TAG.orderedSet:
        return OrderedSet(this.#items());
      case TAG.map:
        return ImmutableMap(this.#unordered(this.#entries()));
      case TAG.orderedMap:
        return OrderedMap(this.#entries());
      case TAG.record: {
        const name = this.#string();
        // The object has no prototype, so that __proto__ is an ordinary field.
        const fields = this.#named(Object.create(null));
        const type = findRecordType(name, Object.keys(fields));
        if (type === undefined)
          throw new ValueError(
            `unknown record type ${name}; call Record() when the spec is loaded, not inside an action`,
          );
        return (this.#isOfCopy ? factoryOfCopy(type) : type.make)(fields);
      }
      case TAG.object:
        return Object.freeze(this.#named(unfinishedValue()));
      default:
        throw new Error(`a stored value is damaged: unknown tag ${String(tag)} at byte ${this.at - 1}`);
    }
  }

  #string(): string {
    const length = this.varint();
    const text = decodeString(this.bytes, this.at, length);
    this.at += length;
    return text;
  }

  #unordered<T>(members: T[]): T[] {
    return this.#reversed ? members.reverse() : members;
  }

  #items(): unknown[] {
    const items: unknown[] = [];
    for (let left = this.varint(); left > 0; left--) items.push(this.read());
    return items;
  }

  #entries(): [unknown, unknown][] {
    const entries: [unknown, unknown][] = [];
    for (let left = this.varint(); left > 0; left--) entries.push([this.read(), this.read()]);
    return entries;
  }

  #named(fields: Record<string, unknown>): Record<string, unknown> {
    const count = this.varint();
    for (let at = 0; at < count; at++) {
      const field = this.#string();
      fields[field] = this.read();
    }
    return fields;
  }
}
