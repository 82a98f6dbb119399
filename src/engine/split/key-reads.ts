/**
 * Encodes a read of a bucket's size, or of one key in it, as a read of a pseudo-field. Pseudo-fields have positions
 * from 32 on, which do not fit a 32-bit field mask, so a mask treats them as reads of the whole bucket.
 */
const KEY = "\u0000key ";

/** The pseudo-field for the number of entries, and its position. */
export const SIZE = "\u0000size";
export const SIZE_POSITION = 32;

/** The pseudo-field of the key with id k has position KEY_POSITION + k. */
export const KEY_POSITION = 33;

/** The position of the `key` field in a stored {key, value} entry. Position 0 holds the entry's shape. */
export const KEY_OF_ENTRY = 1;

export function fieldOfKey(key: number): string {
  return KEY + key;
}

/** Returns the id of the key that a pseudo-field stands for; -1 for other fields. */
export function keyOfField(field: string | null): number {
  return field?.startsWith(KEY) === true ? Number(field.slice(KEY.length)) : -1;
}
