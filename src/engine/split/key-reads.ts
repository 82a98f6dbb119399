/**
 * Encodes reads of a bucket's size, or of one key, as reads of pseudo-fields. Their positions have no bit in a field
 * mask, so a mask counts them as reads of the whole part.
 */
const KEY = "\u0000key ";

/** The pseudo-field for the number of entries, and its position. */
export const SIZE = "\u0000size";
export const SIZE_POSITION = 32;

/** The position of the key with id 0. */
export const KEY_POSITION = 33;

/** The position of the key among the members of an entry. Position 0 is the entry's shape. */
export const KEY_OF_ENTRY = 1;

export function fieldOfKey(key: number): string {
  return KEY + key;
}

/** Returns the id of the key that a pseudo-field stands for; -1 for other fields. */
export function keyOfField(field: string | null): number {
  return field?.startsWith(KEY) === true ? Number(field.slice(KEY.length)) : -1;
}
