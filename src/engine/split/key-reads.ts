/**
 * Reads of one key of a bucket, or of its size. They are named and numbered as reads of fields are. Their positions are
 * beyond those that have a bit in a mask of fields, so wherever such masks are kept they count as reads of the whole part.
 */
const KEY = "\u0000key ";

/** The field, and its position, that stand for the number of entries. */
export const SIZE = "\u0000size";
export const SIZE_POSITION = 32;

/** The position of the key with id 0. */
export const KEY_POSITION = 33;

/** Where the key stands among the members of an entry, after its shape. */
export const KEY_OF_ENTRY = 1;

export function fieldOfKey(key: number): string {
  return KEY + key;
}

/** Returns the id of the key that a field stands for, or -1. */
export function keyOfField(field: string | null): number {
  return field?.startsWith(KEY) === true ? Number(field.slice(KEY.length)) : -1;
}
