/**
 * Chooses the bucket of a member by the ids in it, as a network chooses the link of a message. Under other names a member
 * is in the bucket of the renamed ids, which symmetry reduction relies on. Any such choice is exact; this one keeps what a
 * node receives together.
 */
import { isCollection, isIndexed, isRecord } from "immutable";
import { type Id, isId } from "../../spec/ids.ts";
import type { PartKind } from "../../spec/part-kind.ts";
import { isValueObject } from "../../spec/value.ts";

const RECEIVER = /^m?(?:to|dest|destination|dst|receiver|recipient|target)$/i;
const SENDER = /^m?(?:from|source|src|sender)$/i;

function rankOf(field: string): number {
  return RECEIVER.test(field) ? 0 : SENDER.test(field) ? 1 : 2;
}

/** Returns the ids among the fields or items of a key: the receiver, the sender, then the others by their field. */
export function idsIn(key: unknown): Id[] {
  if (isId(key)) return [key];
  if (isCollection(key) && isIndexed(key)) return key.toArray().filter(isId);
  const fields = isRecord(key) ? key.toObject() : isValueObject(key) ? key : {};
  return Object.entries(fields)
    .filter((field): field is [string, Id] => isId(field[1]))
    .sort(([a], [b]) => rankOf(a) - rankOf(b) || (a < b ? -1 : 1))
    .map(([, id]) => id);
}

/** Returns the bucket of a key, of the first kind for whose owners it has ids. The last kind has no owners. */
export function bucketOf(
  kinds: readonly PartKind[],
  key: unknown,
): { readonly kind: PartKind; readonly location: number } {
  const ids = idsIn(key);
  for (const kind of kinds) {
    const left = [...ids];
    // The receiver is the last owner, as it is of a link.
    const owners: Id[] = [];
    for (const { name } of kind.owners.toReversed()) {
      const at = left.findIndex(({ set }) => set === name);
      if (at >= 0) owners.unshift(...left.splice(at, 1));
    }
    if (owners.length === kind.owners.length) return { kind, location: kind.locate(owners) };
  }
  throw new Error("a collection has no bucket for members without ids");
}
