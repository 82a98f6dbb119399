/** Decides whether writes store only the values that a state already has. */

import { BEYOND } from "../evaluation/decision-tree.ts";
import type { PartStore } from "../parts/part-store.ts";
import { KEY_OF_ENTRY, KEY_POSITION } from "../split/key-reads.ts";

/** See `CompiledOutcome.steps`. */
interface Write {
  readonly slot: number;
  readonly code: number;
}

/** A write puts `id` at a position of the part in a slot. The position of the whole part is -1. */
interface StoredId {
  readonly slot: number;
  readonly position: number;
  readonly id: number;
}

/**
 * Sending, spending and recording always count as changes. An action can write a field without reading it, so this
 * appends each compared field to `reads`, encoded as for `ActionEvaluations.idAt`.
 */
export function changesNothing(
  parts: PartStore,
  writes: readonly Write[],
  ids: Int32Array,
  reads: number[],
): boolean {
  const stored = writes.map((write) => storedBy(parts, write));
  if (!stored.every((some) => some !== null)) return false;
  for (const { slot, position, id } of stored.flat()) {
    const read = slot + (position + 2) * parts.kindAt.length;
    reads.push(position < 0 || read >= BEYOND - 1 ? slot : read);
    const old = position < 0 ? ids[slot] : parts.member(parts.kindAt[slot], ids[slot], position);
    if (old !== id) return false;
  }
  return true;
}

/** Returns null if the result of the write depends on the old value. */
function storedBy(parts: PartStore, { slot, code }: Write): StoredId[] | null {
  if (code < 0) return [{ slot, position: -1, id: -1 - code }];
  const { code: operation, operand } = parts.operations.operationOf(code);
  if (operation === "put" || operation === "drop") {
    const key = parts.member(parts.kinds[parts.kindAt[slot]].members, operand, KEY_OF_ENTRY);
    return [{ slot, position: KEY_POSITION + key, id: operation === "put" ? operand + 1 : 0 }];
  }
  if (operation !== "change") return null;
  const pairs = parts.content(parts.kinds[parts.changesKind], operand);
  return Array.from({ length: pairs.length / 2 }, (_, n) => ({
    slot,
    position: pairs[2 * n],
    id: pairs[2 * n + 1],
  }));
}
