/** Writes the parts to a checkpoint, and restores them under the same ids. */
import { PART_CHUNK, PART_CHUNKS_MAX, type SharedMemory } from "../store/memory.ts";
import type { Saved } from "../store/savepoint.ts";
import { CapacityError } from "./capacity-error.ts";
import { compareBytes } from "./codec.ts";
import { SEND_ONCE } from "./operations.ts";
import type { Form, StoredKind } from "./part-kinds.ts";
import { type PartTable, ROW, UNUSED } from "./part-table.ts";

/** A part kind as a file has it. `contentAt`: words of a record before its content. */
export interface PersistedKind {
  readonly kind: number;
  readonly form: Form | "note";
  readonly members: number;
  readonly contentAt: number;
}

/** Lists the parts in a file, in the order of `persisted`, and the names of operations by their numbers. */
export interface CheckpointParts {
  readonly operations: readonly string[];
  readonly kinds: readonly (Pick<PersistedKind, "kind" | "form" | "members"> & { readonly count: number })[];
}

/** Values of each kind that are encoded again when they are taken up from a file. */
const ENCODED_AGAIN = 1000;

/** Words of contents that are collected before they are handed on. */
const CONTENTS_WORDS = 2 ** 16;

/** Words of a part's content; its length is in bytes for a value. */
function wordsOf(form: PersistedKind["form"], length: number): number {
  if (length === UNUSED) return 0;
  return form === "value" ? (length + 3) >>> 2 : length;
}

/** The kinds whose parts outlast a process. What has members comes after them. */
export function persistedKinds(parts: PartTable): PersistedKind[] {
  const depthOf = ({ members }: StoredKind): number => (members < 0 ? 0 : 1 + depthOf(parts.kinds[members]));
  return parts.kinds
    .filter(({ ordinal }) => ordinal !== parts.changesKind)
    .map((stored) => ({
      kind: stored.ordinal,
      form: stored.ordinal === parts.notesKind ? ("note" as const) : stored.form,
      members: stored.members,
      contentAt: parts.contentOffset(stored),
      depth: depthOf(stored),
    }))
    .sort((a, b) => a.depth - b.depth)
    .map(({ depth: _, ...kind }) => kind);
}

/**
 * The contents of all parts of some kinds, by kind and id: of each its length, and its words; -1 for an id that stands for
 * nothing. The array is the same each time. For a thread without the model.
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
 * Serial, instead of `reset`: stores the parts of another process under the ids that they had there. `next` gives so many
 * words of `contentsIn`, until it is called again. Throws a CapacityError when there is no room.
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
        // All others are found out again; see messagesSentOnce.
        if (words[1] === sendOnce) parts.internOperationWords(words[0], SEND_ONCE, words[2]);
        continue;
      }
      stored.freeIds.push(id);
      if (
        internContent(parts, stored, words, length, restored++ < ENCODED_AGAIN) !== id ||
        stored.freeIds.length > 0
      )
        throw new Error(`part ${id} of kind ${kind} is there already`);
      used = id;
      parts.resizeIfNeeded();
    }
    if (form === "operation") continue;
    parts.memory.partCounts[kind] = count;
    // A loop over all ids finds a value once more.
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
  // Equal values must have equal encodings, whichever build has encoded them.
  if (isSampled && compareBytes(parts.codec.encode(parts.codec.decode(bytes)), bytes) !== 0)
    throw new Error("a value has another encoding now");
  return parts.internBytes(stored, bytes);
}
