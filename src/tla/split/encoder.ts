/**
 * Converts values directly to and from the bytes that the engine stores. The bytes are the canonical encoding
 * (engine/parts/codec.ts) of the form that stored.ts describes, but no Immutable.js collection is built.
 *
 * Each value caches its encoding, and each decoded value is cached under its encoding. So a step pays only for the
 * members and fields that it has changed, and equal members of different parts are usually the same object.
 */
import { isList, List } from "immutable";
import type { Encoding } from "../../spec/model/front-end.ts";
import { TAG } from "../../spec/values/tags.ts";
import { HOLE, storedCodeOf } from "../values/code.ts";
import { fromEntries } from "../values/functions.ts";
import { hashOf } from "../values/hash.ts";
import { same, setOf } from "../values/order.ts";
import { Atom, FiniteSet, Mapping, type TlaValue } from "../values/value.ts";
import type { PartLayout } from "./layout.ts";
import type { ValueStore } from "./stored.ts";

/** The `encoded` of a value that contains no symmetric model value. Such a value is stored as its code. */
const AS_CODE = "";

const BEYOND_ASCII = /[^\0-\x7f]/;

export class Encoder implements Encoding {
  readonly #store: ValueStore;
  readonly #fallbackSlot: number;
  /** The encoding that is being decoded, and the position in it. */
  #text = "";
  #at = 0;

  constructor({ store, fallbacks }: PartLayout) {
    this.#store = store;
    this.#fallbackSlot = fallbacks?.kind.firstSlot ?? -1;
  }

  /** `part` is a value, null, or the List in the fallback cell. */
  encode(part: unknown): string {
    if (part === null) return tagged(TAG.null);
    if (!isList(part)) return this.#encoded(part as TlaValue);
    return tagged(TAG.list, part.size) + part.map((one) => this.encode(one)).join("");
  }

  hashOf(part: unknown): number {
    return part === null || isList(part) ? 0 : hashOf(part as TlaValue);
  }

  areSame(one: unknown, other: unknown): boolean {
    return same(one as TlaValue, other as TlaValue);
  }

  #encoded(value: TlaValue): string {
    if (typeof value === "number") return tagged(TAG.integer, value >= 0 ? 2 * value : -2 * value - 1);
    if (typeof value === "boolean") return tagged(value ? TAG.true : TAG.false);
    const structure = this.#structure(value);
    if (structure !== AS_CODE) return structure;
    const code = storedCodeOf(value);
    const bytes = BEYOND_ASCII.test(code) ? Buffer.from(code).toString("latin1") : code;
    return tagged(TAG.string, bytes.length) + bytes;
  }

  #structure(value: TlaValue): string {
    if (typeof value !== "object" || this.#store.sets.length === 0) return AS_CODE;
    value.encoded ??= value instanceof Atom ? this.#ofAtom(value) : this.#ofCollection(value);
    return value.encoded;
  }

  #ofAtom(atom: Atom): string {
    if (atom.orbit < 0) return AS_CODE;
    const { sets, orbits } = this.#store;
    return tagged(TAG.modelValue, sets[atom.orbit].ordinal) + varint(orbits[atom.orbit].indexOf(atom));
  }

  #ofCollection(value: FiniteSet | Mapping): string {
    const isSymmetric = (one: TlaValue): boolean => this.#structure(one) !== AS_CODE;
    const encoded = (one: TlaValue): string => this.#encoded(one);
    if (value instanceof FiniteSet)
      return value.members.some(isSymmetric) ? listed(TAG.set, value.members.map(encoded).sort()) : AS_CODE;
    const { keys, values } = value;
    if (keys?.some(isSymmetric)) {
      // No encoding is a prefix of another, so the keys alone decide the order of the entries.
      const entries = keys.map((key, at) => [encoded(key), encoded(values[at])]);
      const items = [tagged(TAG.map, keys.length)];
      for (const entry of entries.sort((a, b) => (a[0] < b[0] ? -1 : 1))) items.push(entry[0], entry[1]);
      return items.join("");
    }
    const apart = values.filter(isSymmetric);
    if (apart.length === 0) return AS_CODE;
    const pattern = new Mapping(
      keys,
      values.map((item) => (isSymmetric(item) ? HOLE : item)),
    );
    return listed(TAG.list, [pattern, ...apart].map(encoded));
  }

  decode(encoded: string, slot: number): unknown {
    const hasFallbacks = slot === this.#fallbackSlot && encoded.charCodeAt(0) === TAG.list;
    this.#text = encoded;
    this.#at = hasFallbacks ? 1 : 0;
    return hasFallbacks ? List(Array.from({ length: this.#number() }, () => this.#next())) : this.#next();
  }

  /** Decodes the next value. It is null for a part of a variable that has a fallback value. */
  #next(): TlaValue {
    const start = this.#at;
    const tag = this.#text.charCodeAt(this.#at++);
    if (tag <= TAG.true) return (tag === TAG.null ? null : tag === TAG.true) as TlaValue;
    const number = this.#number();
    if (tag === TAG.integer) return number % 2 === 0 ? number / 2 : -(number + 1) / 2;
    if (tag === TAG.modelValue) return this.#store.atomOf(number, this.#number());
    if (tag === TAG.string) {
      this.#at += number;
      const bytes = this.#text.slice(this.#at - number, this.#at);
      return this.#store.decode(BEYOND_ASCII.test(bytes) ? Buffer.from(bytes, "latin1").toString() : bytes);
    }
    const first = this.#at;
    this.#skip(tag === TAG.map ? 2 * number : number);
    const encoded = this.#text.slice(start, this.#at);
    return this.#store.cached(encoded, () => {
      this.#at = first;
      const value = this.#collection(tag, number);
      value.encoded = encoded;
      return value;
    });
  }

  #collection(tag: number, length: number): FiniteSet | Mapping {
    if (tag === TAG.list) {
      const { keys, values } = this.#next() as Mapping;
      return new Mapping(
        keys,
        values.map((item) => (item === HOLE ? this.#next() : item)),
      );
    }
    const members: TlaValue[] = [];
    const entries: [TlaValue, TlaValue][] = [];
    for (let left = length; left > 0; left--)
      if (tag === TAG.set) members.push(this.#next());
      else entries.push([this.#next(), this.#next()]);
    return tag === TAG.set ? setOf(members) : fromEntries(entries);
  }

  #skip(count: number): void {
    for (let left = count; left > 0; left--) {
      const tag = this.#text.charCodeAt(this.#at++);
      const number = tag <= TAG.true ? 0 : this.#number();
      if (tag === TAG.string) this.#at += number;
      else if (tag === TAG.modelValue) this.#number();
      else if (tag !== TAG.integer) left += tag === TAG.map ? 2 * number : number;
    }
  }

  #number(): number {
    let number = 0;
    for (let scale = 1; ; scale *= 0x80) {
      const byte = this.#text.charCodeAt(this.#at++);
      number += (byte & 0x7f) * scale;
      if (byte < 0x80) return number;
    }
  }
}

function varint(number: number): string {
  if (number < 0x80) return String.fromCharCode(number);
  return String.fromCharCode((number % 0x80) | 0x80) + varint(Math.floor(number / 0x80));
}

function tagged(tag: number, number?: number): string {
  return String.fromCharCode(tag) + (number === undefined ? "" : varint(number));
}

function listed(tag: number, items: string[]): string {
  items.unshift(tagged(tag, items.length));
  return items.join("");
}
