/**
 * Cuts the encoding of a value (codec.ts) into pieces: a head, and one piece for each field or member. Thousands of
 * mailboxes consist of the same few messages, so a block that lists each piece once is many times smaller.
 *
 * Parts are compared by their pieces, so the cuts belong to the stored format.
 */
import { ByteCursor } from "../../engine/parts/reader.ts";
import { TAG } from "../../spec/values/tags.ts";

/** Returns the offset at which each piece ends. */
export function pieceEnds(bytes: Uint8Array): number[] {
  const ends: number[] = [];
  skipValue(new ByteCursor(bytes), ends);
  ends.push(bytes.length);
  return ends;
}

/** Adds the offset of each member of the value to `starts`. */
function skipValue(from: ByteCursor, starts: number[] | null): void {
  const tag = from.bytes[from.at++];
  if (tag <= TAG.undefined) return;
  if (tag === TAG.double) return from.skip(8);
  if (tag === TAG.record) from.skip(from.varint());
  const isId = tag === TAG.modelValue || tag === TAG.orderedId;
  if (isId) from.varint();
  const number = from.varint();
  if (isId || tag === TAG.integer) return;
  if (tag === TAG.string || tag === TAG.bigint) return from.skip(number);
  for (let left = number; left > 0; left--) {
    starts?.push(from.at);
    if (tag === TAG.record || tag === TAG.object) from.skip(from.varint());
    else if (tag === TAG.map || tag === TAG.orderedMap) skipValue(from, null);
    skipValue(from, null);
  }
}
