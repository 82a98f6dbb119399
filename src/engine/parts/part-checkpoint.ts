/** Writes the parts to a checkpoint, and restores them under the same ids. */
import { PART_CHUNK, PART_CHUNKS_MAX, type SharedMemory } from "../store/memory.ts";
import type { Saved } from "../store/savepoint.ts";
import { CapacityError } from "./capacity-error.ts";
import { compareBytes } from "./codec.ts";
import { SEND_ONCE } from "./operations.ts";
import type { PartForm, StoredKind } from "./part-kinds.ts";
import { type PartTable, ROW, UNUSED } from "./part-table.ts";

/** Describes one part kind (see part-kinds.ts) in a checkpoint. `contentAt`: where the content starts in a row. */
export interface PersistedKind {
  readonly kind: number;
  readonly form: PartForm | "note";
  readonly members: number;
  readonly contentAt: number;
}

/** A checkpoint's list of operation names and of part kinds. The kinds are in the order of `persistedKinds`. */
export interface CheckpointParts {
  readonly operations: readonly string[];
  readonly kinds: readonly (Pick<PersistedKind, "kind" | "form" | "members"> & { readonly count: number })[];
}

/** On restore, this many values of each part kind are encoded again, to detect a change of the encoding. */
const ENCODED_AGAIN = 1000;

/** Size in words of the buffer that `contentsIn` yields. */
const CONTENTS_WORDS = 2 ** 16;

/** Returns the number of words of a part's content. For the form "value", `length` counts bytes. */
function wordsOf(form: PersistedKind["form"], length: number): number {
  if (length === UNUSED) return 0;
  return form === "value" ? (length + 3) >>> 2 : length;
}

/** Returns the part kinds that a checkpoint holds, ordered so that members come before the parts containing them. */
export function persistedKinds(parts: PartTable): PersistedKind[] {
  const depthOf = ({ members }: StoredKind): number => (members < 0 ? 0 : 1 + depthOf(parts.kinds[members]));
  return parts.kinds
    .filter(({ ordinal }) => ordinal !== parts.changesKind)
    .sort((a, b) => depthOf(a) - depthOf(b))
    .map((stored) => ({
      kind: stored.ordinal,
      form: stored.ordinal === parts.notesKind ? ("note" as const) : stored.form,
      members: stored.members,
      contentAt: parts.contentOffset(stored),
    }));
}

/**
 * Yields the length and the content of every part, by kind and id. An unused id has the length -1. The buffer is reused
 * between yields. Works in a thread that has not loaded the model.
 */
export function* contentsIn(
  { arena, partChunks }: SharedMemory,
  { partCounts }: Saved,
  kinds: readonly PersistedKind[],
): Generator<Int32Array> {
  let words = new Int32Array(CONTENTS_WORDS);
  let end = 0;
  for (const { kind, form, contentAt } of kinds)
    for (let id = 0; id < partCounts[kind]; id++) {
      const chunk = partChunks[kind * PART_CHUNKS_MAX + Math.floor(id / PART_CHUNK)];
      const row = arena[chunk + (id % PART_CHUNK)];
      const isUsed = arena[row + ROW.kind] === kind && arena[row + ROW.id] === id;
      const length = isUsed ? arena[row + ROW.length] : UNUSED;
      const count = wordsOf(form, length);
      if (end + 1 + count > words.length) {
        yield words.subarray(0, end);
        end = 0;
        if (1 + count > words.length) words = new Int32Array(1 + count);
      }
      words[end++] = length;
      for (let n = 0; n < count; n++) words[end++] = arena[row + contentAt + n];
    }
  yield words.subarray(0, end);
}

/**
 * Restores the parts of a checkpoint under their old ids. Runs in the serial section, in place of `reset`. `next` reads
 * `count` more words as written by `contentsIn`, and may reuse its buffer. Throws a CapacityError if memory is full.
 */
export function restoreParts(
  parts: PartTable,
  saved: CheckpointParts,
  next: (count: number) => Int32Array,
): void {
  parts.beginEmpty();
  const sendOnce = saved.operations.indexOf("sendOnce");
  for (const { kind, form, count } of saved.kinds) {
    const stored = parts.kinds[kind];
    const unused: number[] = [];
    let used = -1;
    let restored = 0;
    for (let id = 0; id < count; id++) {
      const length = next(1)[0];
      if (length === UNUSED) {
        unused.push(id);
        continue;
      }
      const words = next(wordsOf(form, length));
      if (form === "operation") {
        // Restore only `sendOnce` operations, because `messagesSentOnce` lists them. The search recreates the rest.
        if (words[1] === sendOnce) parts.internOperationWords(words[0], SEND_ONCE, words[2]);
        continue;
      }
      stored.freeIds.push(id);
      const isSampled = restored++ < ENCODED_AGAIN;
      if (internContent(parts, stored, words, length, isSampled) !== id || stored.freeIds.length > 0)
        throw new Error(`the checkpoint stores the same value twice (internal id ${kind}:${id})`);
      used = id;
      parts.resizeIfNeeded();
    }
    if (form === "operation") continue;
    parts.memory.partCounts[kind] = count;
    // Point unused ids at an existing part, so that a loop over all ids finds only valid values.
    for (const id of unused) parts.enter(kind, id, parts.rowOf(kind, used));
  }
  if (parts.isIndexFull) throw new CapacityError("values");
}

function internContent(
  parts: PartTable,
  stored: StoredKind,
  words: Int32Array,
  length: number,
  isSampled: boolean,
): number {
  if (stored.ordinal === parts.notesKind) return parts.internWords(stored, [...words]);
  if (stored.form !== "value") return parts.internCollection(stored, [...words]);
  const bytes = new Uint8Array(words.buffer, words.byteOffset, length).slice();
  // Equal values must have equal encodings, even if another build wrote the checkpoint.
  if (isSampled && compareBytes(parts.codec.encode(parts.codec.decode(bytes)), bytes) !== 0)
    throw new Error("a value in the checkpoint is encoded differently by this version of dscheck");
  return parts.internBytes(stored, bytes);
}
