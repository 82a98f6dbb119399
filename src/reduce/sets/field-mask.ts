/**
 * Sets of the fields of a record, as bits by position. Position 0 is the shape of the record. Bit operators do not give a
 * FieldMask, so other files combine masks only through these functions.
 */
import { positionsIn, WHOLE } from "../../engine/parts/projection.ts";

/** The only negative mask is ALL_FIELDS. */
export type FieldMask = number & { readonly brand: "FieldMask" };

/** The last position that has a bit of its own. */
export const FIELDS_MAX = WHOLE - 1;

export const NO_FIELDS = 0 as FieldMask;

/** The whole value, whatever fields it has. */
export const ALL_FIELDS = -1 as FieldMask;

const POSITION_BITS = 2 ** WHOLE - 1;

/** Returns the mask of one field. A negative position, or one without a bit, stands for the whole value. */
export function maskOf(position: number): FieldMask {
  return position < 0 || position > FIELDS_MAX ? ALL_FIELDS : ((1 << position) as FieldMask);
}

/** Converts a mask of the engine, in which any negative number stands for the whole value. */
export function maskFromBits(bits: number): FieldMask {
  return bits < 0 ? ALL_FIELDS : (bits as FieldMask);
}

export function isAll(mask: FieldMask): boolean {
  return mask === ALL_FIELDS;
}

export function hasField(mask: FieldMask, position: number): boolean {
  return unionOf(mask, maskOf(position)) === mask;
}

export function overlaps(one: FieldMask, other: FieldMask): boolean {
  return (one & other) !== 0;
}

export function unionOf(one: FieldMask, other: FieldMask): FieldMask {
  return (one | other) as FieldMask;
}

export function inBoth(one: FieldMask, other: FieldMask): FieldMask {
  return (one & other) as FieldMask;
}

/** Returns the fields that one mask has and the other lacks. That is the whole value if only one has them all. */
export function inOnlyOne(one: FieldMask, other: FieldMask): FieldMask {
  return maskFromBits(one ^ other);
}

/** The result has no position above FIELDS_MAX, so the record must have none. */
export function without(mask: FieldMask, omitted: FieldMask): FieldMask {
  return (mask & ~omitted & POSITION_BITS) as FieldMask;
}

/** Returns the positions in ascending order; only -1 for the whole value. */
export function positionsOf(mask: FieldMask): number[] {
  return positionsIn(mask) ?? [-1];
}
