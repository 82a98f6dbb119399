/**
 * The shared table of parts: every distinct value of a kind (part-kinds.ts) has a dense id, the same in all workers.
 * This class handles words only. PartValues extends it with values, and PartStore with symmetry.
 *
 * A part is stored once, as a row in a shared arena. A record, mailbox or channel is a list of the ids of its members,
 * so changing a field or sending a message touches only a few integers. Any other value is stored as its encoding. A
 * row also caches the part's signatures and renamings, which depend on its content, never on the order of discovery.
 *
 * Threads: a worker writes a row, enters it in the directory of its kind, and publishes it by swapping an index slot
 * from 0 to the row's offset. A worker that loses the swap reuses the id for its next part of that kind.
 *
 * The index grows at barriers. Until then, parts that do not fit spill into overflow tables behind the index. Each
 * overflow table is as large as the index and all earlier overflow tables together.
 */
import type { Model } from "../../spec/model/model.ts";
import { KEY_OF_ENTRY, KEY_POSITION, SIZE_POSITION } from "../split/key-reads.ts";
import { Memo } from "../store/memo.ts";
import { headerOf, PART_CHUNK, PART_CHUNKS_MAX, type SharedMemory } from "../store/memory.ts";
import type { ScalarsetMembers } from "../symmetry/permutation.ts";
import { CapacityError } from "./capacity-error.ts";
import { Codec } from "./codec.ts";
import { kindsOf, type StoredKind } from "./part-kinds.ts";
import { Probe } from "./probe.ts";
import { avalanche, equalWords, hashWords, withRoomFor } from "./words.ts";

/** Header offsets. `top`: arena words used. `spilled`: the end of the last overflow table in use, or 0. */
const HEADER = { top: 0, slots: 1, entries: 2, spilled: 3 } as const;

/** Word offsets in a part's row. The signatures are followed by the renamings, then by the content. */
export const ROW = { kind: 0, id: 1, hashLow: 2, hashHigh: 3, length: 4, names: 5, signatures: 6 } as const;

/**
 * Has two uses. At ROW.kind, it marks a duplicate row: another worker inserted the same part first.
 * In a checkpoint, it is the length that is written for an unused id.
 */
export const UNUSED = -1;

/** With up to this many permutations, renamings are cached in each part's row. With more, in a shared memo. */
const DENSE_ORDER_MAX = 24;

const WHOLE_PART = -1;

export class PartTable {
  readonly codec: Codec;
  readonly names: ScalarsetMembers;
  /** By slot: the part kind of its values, which equals the ordinal of the slot's state variable. */
  readonly kindAt: Int32Array;
  readonly memory: SharedMemory;
  readonly kinds: readonly StoredKind[];
  readonly operationKind: number;
  readonly changesKind: number;
  readonly notesKind: number;
  /** Maps the part kind of a history variable to the part kind of its events. */
  readonly eventKind: Int32Array;
  protected readonly denseOrder: number;
  protected readonly renames: Memo;
  readonly #header: Int32Array;
  protected readonly listWords: number;
  #indexMask = 0;
  #arenaNext = 0;
  #reusesIds = true;
  readonly #storedCounts: number[] = [];
  #arenaEnd = 0;
  #bytes = new Uint8Array(4096);
  #contentWords = new Int32Array(this.#bytes.buffer);
  readonly #probe = new Probe();

  constructor(model: Model, names: ScalarsetMembers, memory: SharedMemory) {
    this.codec = new Codec(model.idSets);
    this.names = names;
    this.memory = memory;
    this.#header = headerOf(memory, "parts");
    this.listWords = names.nameCount;
    this.denseOrder = names.nameCount > 0 && names.order <= DENSE_ORDER_MAX ? names.order : 0;
    this.kindAt = new Int32Array(model.slotCount);
    for (const { ordinal, firstSlot, slotCount } of model.variables)
      this.kindAt.fill(ordinal, firstSlot, firstSlot + slotCount);
    const all = kindsOf(model, names.nameCount > 0);
    this.kinds = all.kinds;
    this.operationKind = all.operationKind;
    this.changesKind = all.changesKind;
    this.notesKind = all.notesKind;
    this.eventKind = all.eventKind;
    this.renames = new Memo(memory.renames, 3, headerOf(memory, "renames"));
    this.refresh();
  }

  /** Zeroes the memory of a finished search, so that the next search can reuse it. Runs in the serial section. */
  static wipe(memory: SharedMemory): void {
    const header = headerOf(memory, "parts");
    const { arena, partIndex, partCounts, partChunks } = memory;
    arena.fill(0, 0, header[HEADER.top]);
    partIndex.fill(0, 0, Math.max(header[HEADER.slots], header[HEADER.spilled]));
    for (const [kind, count] of partCounts.entries()) {
      const first = kind * PART_CHUNKS_MAX;
      partChunks.fill(0, first, first + Math.ceil(count / PART_CHUNK));
    }
    partCounts.fill(0);
  }

  /** Returns an upper bound on the number of part kinds, for reserving memory. */
  static kindCount(model: Model): number {
    return 3 * model.variables.length + 3;
  }

  beginEmpty(): void {
    this.#header[HEADER.top] = 64;
    this.#header[HEADER.slots] = 2 ** 16;
    this.renames.reset(2 ** 14);
    this.refresh();
  }

  /**
   * Forgets the ids that this worker allocated but did not use. Called before a barrier that may take a savepoint.
   * Otherwise a part made after the savepoint could get such an id, and would then be written to the checkpoint.
   */
  release(): void {
    for (const { freeIds } of this.kinds) freeIds.length = 0;
  }

  /** Reloads the table sizes after a barrier. */
  refresh(): void {
    this.#indexMask = this.#header[HEADER.slots] - 1;
    this.renames.refresh();
  }

  /** Grows the index and the memo of renamings if they are filling up. Runs in the serial section. */
  makeRoom(): void {
    const { partIndex, arena } = this.memory;
    if (this.renames.needsResizing) this.renames.makeRoom();
    const before = this.#header[HEADER.slots];
    let slots = before;
    while (this.#header[HEADER.entries] >= slots * 0.4 && slots * 4 <= partIndex.length) slots *= 4;
    if (slots === before) return;
    const old = partIndex.slice(0, Math.max(before, this.#header[HEADER.spilled]));
    partIndex.fill(0, 0, old.length);
    this.#header[HEADER.slots] = slots;
    this.#header[HEADER.spilled] = 0;
    // The rest of the serial section may intern parts. With the old size, it would give a known part a second id.
    this.refresh();
    const probe = this.#probe;
    for (const row of old) {
      if (row === 0) continue;
      probe.begin(this.#indexHash(arena, row), slots, partIndex.length);
      while (partIndex[probe.at] !== 0) probe.next();
      partIndex[probe.at] = row;
      this.#noteSpill(probe);
    }
  }

  /** Grows the tables in serial code that has no barriers, such as the enumeration of initial states. */
  resizeIfNeeded(): void {
    if (this.needsResizing) this.makeRoom();
  }

  #noteSpill({ tableEnd }: Probe): void {
    if (tableEnd <= this.#header[HEADER.slots]) return;
    for (;;) {
      const noted = Atomics.load(this.#header, HEADER.spilled);
      if (noted >= tableEnd) return;
      Atomics.compareExchange(this.#header, HEADER.spilled, noted, tableEnd);
    }
  }

  get needsResizing(): boolean {
    return this.renames.needsResizing || this.#header[HEADER.entries] > this.#header[HEADER.slots] * 0.5;
  }

  get isIndexFull(): boolean {
    return this.#header[HEADER.entries] > this.memory.partIndex.length * 0.8;
  }

  /** The share of the arena or of the index that is used, whichever is larger. */
  get fill(): number {
    const { arena, partIndex } = this.memory;
    return Math.max(this.#header[HEADER.top] / arena.length, this.#header[HEADER.entries] / partIndex.length);
  }

  get full(): boolean {
    return this.#header[HEADER.top] > this.memory.arena.length - 2 ** 20 || this.isIndexFull;
  }

  countOf(kind: number): number {
    return this.memory.partCounts[kind];
  }

  /** Like `countOf`, but waits until each counted id has a row. Loops over all ids need it while other workers run. */
  storedCount(kind: number): number {
    const { partCounts, partChunks, arena } = this.memory;
    const count = Atomics.load(partCounts, kind);
    for (let id = this.#storedCounts[kind] ?? 0; id < count;) {
      // Both loads pair with the writes in `enter`, which another worker makes right after it has taken the id.
      const chunk = Atomics.load(partChunks, kind * PART_CHUNKS_MAX + Math.floor(id / PART_CHUNK));
      if (chunk !== 0 && Atomics.load(arena, chunk + (id % PART_CHUNK)) !== 0)
        this.#storedCounts[kind] = ++id;
      else if (this.full) throw new CapacityError("values");
    }
    return count;
  }

  /** Stops the reuse of unused ids. A loop over all ids visits them too, and caches their old contents. */
  freezeIds(): void {
    this.release();
    this.#reusesIds = false;
  }

  /** Returns the id of the member at a position of a part. Position 0 of a record is its shape. */
  member(kind: number, id: number, position: number): number {
    const stored = this.kinds[kind];
    const start = (id < stored.starts.length && stored.starts[id]) || this.#startOf(stored, id);
    if (position >= SIZE_POSITION && this.isBucket(kind)) return this.#inBucket(stored, start, position);
    return this.memory.arena[start + position];
  }

  isBucket(kind: number): boolean {
    return this.kinds[kind].declared?.isBucket === true;
  }

  /** Given the part kind of a bucket variable, returns the part kind of the keys and values in its buckets. */
  keyKindOf(buckets: number): number {
    return this.kinds[this.kinds[buckets].members].members;
  }

  /**
   * Reads the pseudo-field at `position` of a bucket (split/key-reads.ts). For the size, returns the number of entries.
   * For a key, returns 1 + the id of its entry, or 0 if the key is absent.
   */
  #inBucket(stored: StoredKind, start: number, position: number): number {
    const { arena } = this.memory;
    const length = arena[start - this.contentOffset(stored) + ROW.length];
    if (position === SIZE_POSITION) return length >> 1;
    for (let at = start; at < start + length; at += 2)
      if (this.member(stored.members, arena[at], KEY_OF_ENTRY) === position - KEY_POSITION)
        return arena[at] + 1;
    return 0;
  }

  #startOf(stored: StoredKind, id: number): number {
    stored.starts = withRoomFor(stored.starts, id);
    const start = this.rowOf(stored.ordinal, id) + this.contentOffset(stored);
    stored.starts[id] = start;
    return start;
  }

  content(stored: StoredKind, id: number): number[] {
    const row = this.rowOf(stored.ordinal, id);
    const start = row + this.contentOffset(stored);
    const length = this.memory.arena[row + ROW.length];
    const { arena } = this.memory;
    const words: number[] = [];
    for (let at = 0; at < length; at++) words.push(arena[start + at]);
    return words;
  }

  /**
   * Returns an id for the projection of a part onto the members at `positions` (null: the whole part). Two projections
   * get the same id only if they have the same part kind, the same positions and the same members.
   */
  internProjection(kind: number, id: number, positions: readonly number[] | null): number {
    const count = positions === null ? 1 : positions.length;
    this.#reserveContent(2 * count + 2);
    const words = this.#contentWords;
    words[0] = kind;
    for (let n = 0; n < count; n++) {
      words[2 * n + 1] = positions === null ? WHOLE_PART : positions[n];
      words[2 * n + 2] = positions === null ? id : this.member(kind, id, positions[n]);
    }
    // Lists of field changes share this part kind. Their lengths are even, so none equals a projection of odd length.
    return this.#internContent(this.kinds[this.changesKind], 2 * count + 1);
  }

  /** Interns `words` as a "note", so that checkpoints include them. Declare its first word in note-tags.ts. */
  saveNote(words: readonly number[]): void {
    this.internWords(this.kinds[this.notesKind], words);
  }

  *notes(): Generator<readonly number[]> {
    const stored = this.kinds[this.notesKind];
    for (let id = 0; id < this.storedCount(this.notesKind); id++) yield this.content(stored, id);
  }

  internOperationWords(slot: number, code: number, operand: number): number {
    const stored = this.kinds[this.operationKind];
    const words = this.#contentWords;
    words[0] = slot;
    words[1] = code;
    words[2] = operand;
    return this.#store(stored, hashWords(words, 3), 3, 3, 0, 0, 0);
  }

  /** Interns raw words. They do not represent a value of the spec, so the part gets no content hash. */
  internWords(stored: StoredKind, words: readonly number[]): number {
    this.#reserveContent(words.length + 1);
    for (let at = 0; at < words.length; at++) this.#contentWords[at] = words[at];
    return this.#internContent(stored, words.length);
  }

  /** Returns the id of the part whose content is the first `count` words of #contentWords. */
  #internContent(stored: StoredKind, count: number): number {
    return this.#store(stored, hashWords(this.#contentWords, count), count, count, 0, 0, 0);
  }

  internBytes(stored: StoredKind, bytes: Uint8Array): number {
    const wordCount = (bytes.length + 3) >>> 2;
    this.#reserveContent(wordCount);
    this.#contentWords[wordCount - 1] = 0;
    this.#bytes.set(bytes);
    let low = 0x811c9dc5 ^ bytes.length;
    let high = 0x2c1b3c6d;
    for (let at = 0; at < bytes.length; at++) {
      const byte = bytes[at];
      low = Math.imul(low ^ byte, 0x01000193);
      high = Math.imul((high << 5) ^ (high >>> 27) ^ byte, 0x85ebca6b);
    }
    low = avalanche(low);
    return this.#store(stored, low ^ stored.ordinal, wordCount, bytes.length, low, avalanche(high ^ low), -2);
  }

  /** `words`: the ids of the members in order, or sorted pairs (message, count). */
  internCollection(stored: StoredKind, words: readonly number[]): number {
    this.#reserveContent(words.length + 1);
    const content = this.#contentWords;
    for (let at = 0; at < words.length; at++) content[at] = words[at];
    const hash = hashWords(content, words.length) ^ stored.ordinal;
    const known = this.#peek(stored, hash, words.length);
    return known >= 0 ? known : this.#storeCollection(stored, hash, words);
  }

  /**
   * Fast path: probes one index slot for the collection in #contentWords. Returns its id, or -1 on a miss. No atomic
   * load is needed, because a row is written before its index slot and is reached only through that slot.
   */
  #peek(stored: StoredKind, hash: number, length: number): number {
    const { arena, partIndex } = this.memory;
    const row = partIndex[hash & this.#indexMask];
    const isFound =
      row !== 0 &&
      arena[row + ROW.kind] === stored.ordinal &&
      arena[row + ROW.length] === length &&
      equalWords(arena, row + this.contentOffset(stored), this.#contentWords, length);
    return isFound ? arena[row + ROW.id] : -1;
  }

  #storeCollection(stored: StoredKind, hash: number, words: readonly number[]): number {
    const { members } = stored;
    const paired = stored.form === "unordered";
    let low = 0x51ed270b;
    let high = 0x2127599b;
    let names = 0;
    for (let at = 0; at < words.length; at += paired ? 2 : 1) {
      const row = this.rowOf(members, words[at]);
      const { arena } = this.memory;
      names |= arena[row + ROW.names];
      if (!paired) {
        low = avalanche(Math.imul(low, 31) ^ arena[row + ROW.hashLow]);
        high = avalanche(Math.imul(high, 37) ^ arena[row + ROW.hashHigh]);
      } else {
        low = (low + avalanche(arena[row + ROW.hashLow] ^ Math.imul(words[at + 1], 0x9e3779b1))) | 0;
        high = (high + avalanche(arena[row + ROW.hashHigh] ^ Math.imul(words[at + 1], 0x85ebca6b))) | 0;
      }
    }
    return this.#store(stored, hash, words.length, words.length, avalanche(low), avalanche(high), names);
  }

  #reserveContent(wordCount: number): void {
    if (wordCount <= this.#contentWords.length) return;
    this.#bytes = new Uint8Array(2 ** Math.ceil(Math.log2(wordCount * 4)));
    this.#contentWords = new Int32Array(this.#bytes.buffer);
  }

  #indexHash(arena: Int32Array, row: number): number {
    const stored = this.kinds[arena[row + ROW.kind]];
    if (stored.form === "value") return arena[row + ROW.hashLow] ^ stored.ordinal;
    const length = arena[row + ROW.length];
    const start = row + this.contentOffset(stored);
    const hash = hashWords(arena.subarray(start, start + length), length);
    return stored.form === "operation" || stored.form === "changes" ? hash : hash ^ stored.ordinal;
  }

  contentOffset(stored: StoredKind): number {
    return (
      ROW.signatures +
      stored.signatureLists * (1 + this.listWords) +
      (stored.signatureLists > 0 ? this.denseOrder : 0)
    );
  }

  /** Interns the content in #contentWords and returns its id. `names`: its scalarset mask, or -2 to compute it. */
  #store(
    stored: StoredKind,
    hash: number,
    wordCount: number,
    length: number,
    low: number,
    high: number,
    names: number,
  ): number {
    const { arena, partIndex } = this.memory;
    const content = this.#contentWords;
    const offset = this.contentOffset(stored);
    let ours = 0;
    let id = -1;
    const probe = this.#probe;
    for (probe.begin(hash, this.#indexMask + 1, partIndex.length); ; probe.next()) {
      const { at } = probe;
      // Pairs with the compareExchange below: the row at a nonzero offset is complete.
      let row = Atomics.load(partIndex, at);
      if (row === 0) {
        if (ours === 0) {
          const mask = names === -2 ? this.#namesIn() : names;
          ours = this.#allocate(offset + wordCount);
          id = stored.freeIds.pop() ?? Atomics.add(this.memory.partCounts, stored.ordinal, 1);
          if (id >= PART_CHUNK * PART_CHUNKS_MAX) throw new CapacityError("values of one variable");
          arena[ours + ROW.kind] = stored.ordinal;
          arena[ours + ROW.id] = id;
          arena[ours + ROW.hashLow] = low;
          arena[ours + ROW.hashHigh] = high;
          arena[ours + ROW.length] = length;
          arena[ours + ROW.names] = mask;
          for (let n = 0; n < wordCount; n++) arena[ours + offset + n] = content[n];
          this.enter(stored.ordinal, id, ours);
        }
        row = Atomics.compareExchange(partIndex, at, 0, ours);
        if (row === 0) {
          Atomics.add(this.#header, HEADER.entries, 1);
          this.#noteSpill(probe);
          return id;
        }
      }
      if (
        arena[row + ROW.kind] === stored.ordinal &&
        arena[row + ROW.length] === length &&
        equalWords(arena, row + offset, content, wordCount)
      ) {
        if (id >= 0) {
          arena[ours + ROW.kind] = UNUSED;
          if (this.#reusesIds) stored.freeIds.push(id);
        }
        return arena[row + ROW.id];
      }
    }
  }

  /** Returns the scalarset members in the encoding in #bytes, as bits; all bits if the model has over 31 members. */
  #namesIn(): number {
    const { nameCount, firstName } = this.names;
    if (nameCount === 0) return 0;
    if (nameCount > 31) return -1;
    let mask = 0;
    this.codec.renamed(this.#bytes, (set, index) => {
      const first = firstName[set];
      if (first >= 0) mask |= 1 << (first + index);
      return index;
    });
    return mask;
  }

  #allocate(wordCount: number): number {
    if (this.#arenaNext + wordCount > this.#arenaEnd) {
      const size = Math.max(4096, wordCount);
      this.#arenaNext = Atomics.add(this.#header, HEADER.top, size);
      this.#arenaEnd = this.#arenaNext + size;
      // In a very large arena, an offset past the end overflows the 32-bit counter and becomes negative.
      if (this.#arenaNext < 0 || this.#arenaEnd > this.memory.arena.length) {
        this.#arenaNext = this.#arenaEnd = 0;
        throw new CapacityError("values");
      }
    }
    const at = this.#arenaNext;
    this.#arenaNext += wordCount;
    return at;
  }

  enter(kind: number, id: number, row: number): void {
    const { partChunks, arena } = this.memory;
    const slot = kind * PART_CHUNKS_MAX + Math.floor(id / PART_CHUNK);
    let chunk = Atomics.load(partChunks, slot);
    if (chunk === 0) {
      const made = this.#allocate(PART_CHUNK);
      chunk = Atomics.compareExchange(partChunks, slot, 0, made);
      if (chunk === 0) chunk = made;
    }
    Atomics.store(arena, chunk + (id % PART_CHUNK), row);
  }

  rowOf(kind: number, id: number): number {
    const chunk = this.memory.partChunks[kind * PART_CHUNKS_MAX + (id >>> 10)];
    return this.memory.arena[chunk + (id & (PART_CHUNK - 1))];
  }
}
