/** Compares values as the codec does, but avoids encoding the substructures that both values share. */

import { hash, isCollection, isList, isRecord } from "immutable";
import { type Codec, compareBytes } from "../../engine/parts/codec.ts";
import { recordTypeOf } from "../../spec/values/record-types.ts";

export function isSame(codec: Codec, one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) return false;
  if (isRecord(one) && isRecord(other) && one.constructor === other.constructor)
    return recordTypeOf(one as never).fields.every((field) =>
      isSame(codec, one.get(field as never), other.get(field as never)),
    );
  if (isCollection(one) && isCollection(other) && one.count() !== other.count()) return false;
  if (isList(one) && isList(other)) return one.every((item, at) => isSame(codec, item, other.get(at)));
  return compareBytes(codec.encode(one), codec.encode(other)) === 0;
}

const hashes = new WeakMap<object, number>();

/** Returns a hash that is consistent with `isSame`. */
export function hashOf(value: unknown): number {
  if (typeof value !== "object" || value === null) return hash(value);
  return hashes.getOrInsertComputed(value, () => hash(value));
}
