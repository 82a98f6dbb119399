/**
 * The canonical encoding of values: two values are the same part of a state exactly if their bytes are equal.
 *
 * Unordered collections are sorted by the encodings of their members and record types are named, so the bytes do not
 * depend on how a value was built. Immutable's equality is not used: it equates records of different types with equal
 * fields. Model values go through an IdNumbering, which renames them for symmetry or hides them for signatures.
 */
import {
  isCollection,
  isList,
  isMap,
  isOrdered,
  isRecord,
  isSeq,
  isSet,
  isStack,
  type List,
} from "immutable";
import { specScope } from "../../base/spec-scope.ts";
import { FieldError, PlainValueError, RuleError, ValueError } from "../../spec/errors.ts";
import { fieldNamesOf } from "../../spec/values/field-names.ts";
import { type Id, type IdSet, indexOfId, isId, ModelValue } from "../../spec/values/ids.ts";
import { recordTypeOf } from "../../spec/values/record-types.ts";
import { TAG } from "../../spec/values/tags.ts";
import { isPlainObject, isValueObject } from "../../spec/values/value.ts";
import { ByteCursor, STRING_LENGTH_MAX, STRINGS_MAX, ValueDecoder } from "./reader.ts";

/** Returns the number that encodes a model value: its index, its index after renaming, or its symmetry colour. */
export type IdNumbering = (setOrdinal: number, index: number) => number;

const utf8 = new TextEncoder();

const LONE_SURROGATE = /\p{Surrogate}/u;

const bytesOfString = specScope.collection(new Map<string, Uint8Array>());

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
  if (error instanceof FieldError) return new FieldError(`${path}.${error.path}`, error.cause);
  return error instanceof ValueError ? new FieldError(path, error) : error;
}

export class Codec {
  readonly #sets: readonly IdSet[];
  readonly #ordinals = new Map<string, number>();
  #bytes = new Uint8Array(256);
  #length = 0;
  #nesting = 0;
  /** While renaming: the number of source bytes that have been copied or replaced. */
  #copied = 0;
  #isWriting = false;
  #naming: IdNumbering | null = null;
  readonly #double = new DataView(new ArrayBuffer(8));

  readonly #isOfCopy: boolean;

  /** With `isOfCopy`, decodes records with the types of the spec's second copy, which the cross-check loads. */
  constructor(sets: readonly IdSet[], isOfCopy = false) {
    this.#isOfCopy = isOfCopy;
    this.#sets = sets;
    for (const set of sets) this.#ordinals.set(set.name, set.ordinal);
  }

  /** Returns the canonical bytes of a value. Throws a ValueError with the path of any unsupported value in it. */
  encode(value: unknown, naming: IdNumbering | null = null): Uint8Array {
    const codec = this.#encoded(value, naming, 0);
    return codec.#bytes.slice(0, codec.#length);
  }

  /** Like `encode`, but the next call overwrites the result. `outerLevels` count towards the limit on nesting. */
  encodeInPlace(value: unknown, outerLevels: number): Uint8Array {
    const codec = this.#encoded(value, null, outerLevels);
    return codec.#bytes.subarray(0, codec.#length);
  }

  /** Returns the codec whose buffer holds the encoding. */
  #encoded(value: unknown, naming: IdNumbering | null, outerLevels: number): Codec {
    // This call can be nested: encoding a proxy reads its content, and that read may call `encode` for a key.
    if (this.#isWriting) return new Codec(this.#sets).#encoded(value, naming, outerLevels);
    this.#length = 0;
    this.#nesting = outerLevels;
    this.#naming = naming;
    this.#isWriting = true;
    try {
      this.#write(value);
    } finally {
      this.#isWriting = false;
    }
    return this;
  }

  /** With `reversed`, inserts the members of unordered collections in the opposite order. */
  decode(bytes: Uint8Array, reversed = false): unknown {
    return new ValueDecoder(bytes, this.#sets, reversed, this.#isOfCopy).read();
  }

  /** Returns `encode(decode(bytes), naming)`, without building the value. The next call overwrites the result. */
  renamed(bytes: Uint8Array, naming: IdNumbering): Uint8Array {
    if (this.#isWriting) return new Codec(this.#sets).renamed(bytes, naming);
    this.#length = 0;
    this.#nesting = 0;
    this.#copied = 0;
    this.#naming = naming;
    const from = new ByteCursor(bytes);
    this.#rename(from);
    this.#copyUpTo(from.at, bytes);
    return this.#bytes.subarray(0, this.#length);
  }

  /** Skips the next encoded value. Where the naming changes an id, copies the skipped bytes and writes the new id. */
  #rename(from: ByteCursor): void {
    const start = from.at;
    const tag = from.bytes[from.at++];
    if (tag <= TAG.undefined) return;
    if (tag === TAG.double) return from.skip(8);
    if (tag === TAG.record) from.skip(from.varint());
    const number = from.varint();
    if (tag === TAG.integer) return;
    if (tag === TAG.string || tag === TAG.bigint) return from.skip(number);
    if (tag === TAG.modelValue || tag === TAG.orderedId) {
      const { at } = from;
      const index = from.varint();
      const renamed = tag === TAG.modelValue ? this.#naming!(number, index) : index;
      if (renamed === index) return;
      this.#copyUpTo(at, from.bytes);
      this.#copied = from.at;
      return this.#varint(renamed);
    }
    this.#nest();
    const starts: number[] | null = number > 1 && (tag === TAG.set || tag === TAG.map) ? [] : null;
    for (let left = number; left > 0; left--) {
      starts?.push(this.#length + from.at - this.#copied);
      if (tag === TAG.record || tag === TAG.object) from.skip(from.varint());
      else if (tag === TAG.map || tag === TAG.orderedMap) this.#rename(from);
      this.#rename(from);
    }
    this.#nesting--;
    // If no id has changed in a collection, it is still sorted.
    if (starts === null || this.#copied <= start) return;
    this.#copyUpTo(from.at, from.bytes);
    this.#sort(starts);
  }

  #copyUpTo(end: number, source: Uint8Array): void {
    this.#raw(source, this.#copied, end);
    this.#copied = end;
  }

  #reserve(count: number): void {
    if (this.#length + count <= this.#bytes.length) return;
    const larger = new Uint8Array(2 * (this.#length + count));
    larger.set(this.#bytes);
    this.#bytes = larger;
  }

  #byte(byte: number): void {
    this.#reserve(1);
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

  #raw(source: Uint8Array, start: number, end: number): void {
    this.#reserve(end - start);
    const bytes = this.#bytes;
    let to = this.#length;
    for (let at = start; at < end; at++) bytes[to++] = source[at];
    this.#length = to;
  }

  #string(text: string): void {
    const bytes = encodeString(text);
    this.#varint(bytes.length);
    this.#raw(bytes, 0, bytes.length);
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
      throw new PlainValueError("is a plain object; wrap it as value({...}) or use a Record");
    if (Array.isArray(value)) throw new PlainValueError("is an array; use an Immutable.js List");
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

  #within(path: string | number, value: unknown): void {
    try {
      this.#write(value);
    } catch (error) {
      throw atPath(String(path), error);
    }
  }

  #collection(value: object): void {
    if (isList(value) || isStack(value)) {
      const items = value as unknown as List<unknown>;
      this.#byte(isList(value) ? TAG.list : TAG.stack);
      this.#varint(items.size);
      let at = 0;
      for (const item of items) this.#within(at++, item);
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
    if (!ordered && starts.length > 1) this.#sort(starts);
  }

  /** Sorts the values that were written last, which begin at the offsets `starts`, by their encodings. */
  #sort(starts: number[]): void {
    const end = this.#length;
    const count = starts.push(end) - 1;
    let sorted = 1;
    while (sorted < count && compareSpans(this.#bytes, starts, sorted - 1, sorted) <= 0) sorted++;
    if (sorted >= count) return;
    const order = starts.slice(1).map((_, n) => n);
    const compare = (a: number, b: number): number => compareSpans(this.#bytes, starts, a, b);
    // Append the sorted values, then move them over the unsorted ones.
    for (const n of order.sort(compare)) this.#raw(this.#bytes, starts[n], starts[n + 1]);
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
