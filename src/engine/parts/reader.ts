/** Decodes the canonical encoding of values; see codec.ts. */
import { Map as ImmutableMap, Set as ImmutableSet, List, OrderedMap, OrderedSet, Stack } from "immutable";
import { specScope } from "../../base/spec-scope.ts";
import { ValueError } from "../../spec/errors.ts";
import { type IdSet, membersOf } from "../../spec/values/ids.ts";
import { factoryOfCopy, findRecordType } from "../../spec/values/record-types.ts";
import { TAG } from "../../spec/values/tags.ts";
import { unfinishedValue } from "../../spec/values/value.ts";

/** A leading byte order mark is part of the string, so the decoder must keep it. */
const fromUtf8 = new TextDecoder("utf-8", { ignoreBOM: true });

/** Limits of the caches of encoded and decoded strings. Field names and string constants recur often. */
export const STRINGS_MAX = 10_000;
export const STRING_LENGTH_MAX = 256;
const stringsByHash = specScope.collection(
  new Map<number, { readonly bytes: Uint8Array; readonly text: string }>(),
);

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

/** A position in an encoding. */
export class ByteCursor {
  readonly bytes: Uint8Array;
  at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  skip(count: number): void {
    this.at += count;
  }

  varint(): number {
    const byte = this.bytes[this.at++];
    return byte < 0x80 ? byte : (byte & 0x7f) + 0x80 * this.varint();
  }
}

export class ValueDecoder extends ByteCursor {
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
