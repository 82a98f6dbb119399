/**
 * Parts as integers: every distinct value of a part kind has an id, the same in all workers.
 *
 * A part is stored once, in a record in a shared arena, under its canonical content. What has members is a list of
 * their ids: a record of its fields, a mailbox of its messages (with counts), a channel of its messages in order. All
 * else is the encoding of its value. So a changed field, a sent message, a renamed id are a few integers; nothing else
 * of the part is looked at. Ids are dense within a kind, so that few bits hold them. What is derived from a part and needed often (signatures of the names in it,
 * its renamings) stands in its record; everything derived from it is a function of content, never of the
 * order in which workers found parts.
 *
 * Threads: a record is written whole, entered in the directory of its kind, and then published by swapping an
 * index slot from 0 to its offset. A worker that loses the swap keeps the id for its next part of that kind.
 *
 * The index is one table, and grows at a barrier. What finds no room in it before that, however much it is, goes
 * to tables behind it: they begin at its size and at every doubling of it, and each is as large as all before.
 */
import { hash, Map as ImmutableMap, is, isRecord, List } from "immutable";
import type { Model } from "../../spec/model/model.ts";
import type { FifoRules, UnorderedRules } from "../../spec/networks/index.ts";
import {
  Disabled,
  type OperationCode,
  SENDING,
  type StateVariable,
} from "../../spec/state/state-variable.ts";
import { fieldNamesOf } from "../../spec/values/field-names.ts";
import { findRecordType, type RecordType, recordTypeOf } from "../../spec/values/record-types.ts";
import { isValueObject, unfinishedValue } from "../../spec/values/value.ts";
import { applied, storing } from "../evaluation/evaluate-spec.ts";
import { type ObservedParts, SHAPE } from "../evaluation/observe.ts";
import {
  fieldOfKey,
  KEY_OF_ENTRY,
  KEY_POSITION,
  keyOfField,
  SIZE,
  SIZE_POSITION,
} from "../split/key-reads.ts";
import { Memo } from "../store/memo.ts";
import { headerOf, PART_CHUNK, PART_CHUNKS_MAX, type SharedMemory } from "../store/memory.ts";
import type { Saved } from "../store/savepoint.ts";
import type { Permutation, ScalarsetMembers } from "../symmetry/permutation.ts";
import { LINK_MASK, Ranking, VARIABLE_MASK } from "../symmetry/ranking.ts";
import { atPath, Codec, compareBytes, type Naming, STRING_LENGTH_MAX } from "./codec.ts";
import { looksFor, mistakenMessage } from "./equal-messages.ts";
import { PartCache } from "./part-cache.ts";

/**
 * The header holds: words used in the arena, slots in use, entries of the index, and the slots in use with the
 * tables behind it, or 0.
 */
const HEADER = { top: 0, slots: 1, entries: 2, spilled: 3 } as const;

/** Words of a part's record before its rows. */
const RECORD = { kind: 0, id: 1, hashLow: 2, hashHigh: 3, length: 4, names: 5, rows: 6 } as const;

/**
 * In place of a kind: a record that was made in vain, as another worker stored the same content. In place of a length in a
 * file: an id that stands for nothing.
 */
const UNUSED = -1;

/** Groups up to this order keep a part's renamings in its record; larger ones in the shared memo. */
const DENSE_ORDER_MAX = 24;

/**
 * Slots that are looked at in one table of the index before the next table is tried. Slots are never emptied
 * between barriers, so a table that was full there for one worker is full there for all.
 */
const PROBES_MAX = 64;

/** Bytes of content whose values a worker keeps, twice; as objects they take some four times as much. */
const DECODED_BYTES_MAX = 2 ** 24;
/** The same for values that were built in the opposite order. */
const REVERSED_BYTES_MAX = 2 ** 20;

/** A small value takes so many bytes beside its content. */
const VALUE_BYTES = 64;

/** Hashes of messages that a worker keeps, twice. */
const HASHES_MAX = 2 ** 17;

/** Ids of numbers, short texts and the like that a worker keeps for each kind. */
const PRIMITIVES_MAX = 10_000;

/** Results of an operation that are not a part: not possible, or refused by the budget with this ordinal. */
export const NOT_POSSIBLE = -1;
export function refusedBy(budget: number): number {
  return -2 - budget;
}

export const CODES: readonly (OperationCode | "change" | "ignore" | "put" | "drop")[] = [
  "assign",
  "spend",
  "record",
  "send",
  "sendOnce",
  "remove",
  "clear",
  "change",
  "ignore",
  "sendIfNew",
  "put",
  "drop",
];
/** The number of the operation `assign`. */
export const ASSIGN = 0;
/** The number of the operation that replaces fields of a record and leaves the others as they are. */
const CHANGE = 7;
/** The number of the operation that takes off a link what its receiver ignores; see ignored.ts. */
export const IGNORE = 8;

const REMOVE = CODES.indexOf("remove");
const SEND_ONCE = CODES.indexOf("sendOnce");

/** The part that every link begins with: no messages. */
export const EMPTY_LINK = 0;

/**
 * The content of a part is one of these: the bytes of an encoding; the ids of a record's shape and fields; pairs of
 * message and count; messages in order; the three words of an operation; pairs of a field's position and its value.
 */
type Form = "value" | "fields" | "unordered" | "ordered" | "operation" | "changes";

/** The shape of values that have no fields; their one member is the value itself. */
const WHOLE = "whole";

/** In place of a position: the whole part. */
const WHOLE_PART = -1;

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

/** Tells which kind of value a part is. */
export interface Shape {
  /** Null for value objects, and for what has no fields. */
  readonly type: RecordType | null;
  readonly fields: readonly string[] | null;
  /** Where each field stands in the content. */
  readonly positions: ReadonlyMap<string, number>;
}

/** A part kind of the engine is a declared one, or holds the members of others. */
interface KindForm {
  readonly form: Form;
  readonly declared: StateVariable | null;
  /** The kind of its members: fields, messages or events; -1 for those that have none. */
  readonly members: number;
  /**
   * How many rows of signatures a part has: one for each location at which it may stand. What can stand at one
   * location only, as messages name their link, has one.
   */
  readonly rowCount: number;
}

interface StoredKind extends KindForm {
  readonly ordinal: number;
  /** Ids of the values that were decoded here, which a spec cannot change, and of simple ones. */
  readonly objects: WeakMap<object, number>;
  readonly primitives: Map<unknown, number>;
  /** By id: where the content begins in the arena; 0 while unknown. */
  starts: Int32Array;
  /** By the id that stands for them. */
  readonly shapes: (Shape | undefined)[];
  /** Ids of shapes among these values, by record type or by the names of fields. */
  readonly shapeIds: WeakMap<object, number>;
  readonly freeIds: number[];
  /** Values that were taken up from another process. */
  kept: number;
}

export class PartStore {
  readonly codec: Codec;
  readonly names: ScalarsetMembers;
  /** Kind ordinal of each location. */
  readonly kindAt: Int32Array;
  /** Position of each location among those of its kind. */
  readonly #offsetAt: Int32Array;
  readonly #memory: SharedMemory;
  readonly #header: Int32Array;
  readonly #kinds: StoredKind[] = [];
  readonly #declared: readonly StateVariable[];
  readonly #operationKind: number;
  readonly #changesKind: number;
  readonly #notesKind: number;
  /** Kind of the events of a history, by the ordinal of its kind. */
  readonly #eventKind: Int32Array;
  readonly #denseOrder: number;
  readonly #rowWords: number;
  readonly #renames: Memo;
  #indexMask = 0;
  #arenaNext = 0;
  #arenaEnd = 0;
  #bytes = new Uint8Array(4096);
  #contentWords = new Int32Array(this.#bytes.buffer);
  readonly #probe = new Probe();
  readonly #values = new PartCache<unknown>(DECODED_BYTES_MAX);
  readonly #reversed = new PartCache<unknown>(REVERSED_BYTES_MAX);
  /** Immutable's hashes of messages. */
  readonly #hashes = new PartCache<number>(HASHES_MAX);

  constructor(model: Model, names: ScalarsetMembers, memory: SharedMemory) {
    this.codec = new Codec(model.idSets);
    this.names = names;
    this.#memory = memory;
    this.#header = headerOf(memory, "parts");
    this.#declared = model.variables;
    this.#rowWords = names.nameCount;
    this.#denseOrder = names.nameCount > 0 && names.order <= DENSE_ORDER_MAX ? names.order : 0;
    this.#eventKind = new Int32Array(model.variables.length).fill(-1);
    this.kindAt = new Int32Array(model.slotCount);
    this.#offsetAt = new Int32Array(model.slotCount);
    for (const { ordinal, firstSlot, slotCount } of model.variables)
      for (let offset = 0; offset < slotCount; offset++) {
        this.kindAt[firstSlot + offset] = ordinal;
        this.#offsetAt[firstSlot + offset] = offset;
      }
    // The declared kinds come first, under their own ordinals; then those of their members.
    const others: KindForm[] = [];
    const add = (kind: KindForm): number => model.variables.length + others.push(kind) - 1;
    // Values of fields have one kind for all variables of the same owners. Keys of buckets have their own.
    const valueKinds = new Map<string, number>();
    const valuesFor = ({ owners, slotCount, isBucket, ordinal: own }: StateVariable): number => {
      const key = isBucket ? `bucket ${own}` : owners.map(({ ordinal }) => ordinal).join();
      const known = valueKinds.get(key);
      if (known !== undefined) return known;
      const made = add({ form: "value", members: -1, declared: null, rowCount: slotCount });
      valueKinds.set(key, made);
      return made;
    };
    const declared = model.variables.map((variable): KindForm => {
      const { role, rules, slotCount, ordinal } = variable;
      if (role === "budget") return { form: "value", members: -1, declared: variable, rowCount: slotCount };
      if (rules !== null) {
        const form = rules.order === "fifo" ? "ordered" : "unordered";
        const members = add({ form: "fields", members: valuesFor(variable), declared: null, rowCount: 1 });
        return { form, members, declared: variable, rowCount: 1 };
      }
      if (variable.takesEvents)
        this.#eventKind[ordinal] = add({ form: "value", members: -1, declared: null, rowCount: 0 });
      return { form: "fields", members: valuesFor(variable), declared: variable, rowCount: slotCount };
    });
    this.#operationKind = add({ form: "operation", members: -1, declared: null, rowCount: 0 });
    this.#changesKind = add({ form: "changes", members: -1, declared: null, rowCount: 0 });
    this.#notesKind = add({ form: "changes", members: -1, declared: null, rowCount: 0 });
    for (const kind of [...declared, ...others]) this.#addKind(kind);
    this.#renames = new Memo(memory.renames, 3, headerOf(memory, "renames"));
    this.refresh();
  }

  /** Serial: makes the memory of a search that has ended fit for the next, which expects zeros. */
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

  /** How many part kinds the engine has for a model: for reserving memory. */
  static kindCount(model: Model): number {
    return 3 * model.variables.length + 3;
  }

  /** The kinds whose parts outlast a process. What has members comes after them. */
  get persisted(): PersistedKind[] {
    const depthOf = ({ members }: StoredKind): number =>
      members < 0 ? 0 : 1 + depthOf(this.#kinds[members]);
    return this.#kinds
      .filter(({ ordinal }) => ordinal !== this.#changesKind)
      .map((stored) => ({
        kind: stored.ordinal,
        form: stored.ordinal === this.#notesKind ? ("note" as const) : stored.form,
        members: stored.members,
        contentAt: this.#contentOffset(stored),
        depth: depthOf(stored),
      }))
      .sort((a, b) => a.depth - b.depth)
      .map(({ depth: _, ...kind }) => kind);
  }

  /**
   * The contents of all parts of some kinds, by kind and id: of each its length, and its words; -1 for an id that stands for
   * nothing. The array is the same each time. For a thread without the model.
   */
  static *contentsIn(
    { arena, partChunks }: SharedMemory,
    { partCounts }: Saved,
    kinds: readonly PersistedKind[],
  ): Generator<Int32Array> {
    let words = new Int32Array(CONTENTS_WORDS);
    let end = 0;
    for (const { kind, form, contentAt } of kinds)
      for (let id = 0; id < partCounts[kind]; id++) {
        const chunk = partChunks[kind * PART_CHUNKS_MAX + Math.floor(id / PART_CHUNK)];
        const record = arena[chunk + (id % PART_CHUNK)];
        const isUsed = arena[record + RECORD.kind] === kind && arena[record + RECORD.id] === id;
        const length = isUsed ? arena[record + RECORD.length] : UNUSED;
        const count = wordsOf(form, length);
        if (end + 1 + count > words.length) {
          yield words.subarray(0, end);
          end = 0;
          if (1 + count > words.length) words = new Int32Array(1 + count);
        }
        words[end++] = length;
        for (let n = 0; n < count; n++) words[end++] = arena[record + contentAt + n];
      }
    yield words.subarray(0, end);
  }

  #addKind(kind: KindForm): void {
    this.#kinds.push({
      ...kind,
      ordinal: this.#kinds.length,
      rowCount: this.names.nameCount > 0 ? kind.rowCount : 0,
      objects: new WeakMap(),
      primitives: new Map(),
      starts: new Int32Array(1024),
      shapes: [],
      shapeIds: new WeakMap(),
      freeIds: [],
      kept: 0,
    });
  }

  #beginEmpty(): void {
    this.#header[HEADER.top] = 64;
    this.#header[HEADER.slots] = 2 ** 16;
    this.#renames.reset(2 ** 14);
    this.refresh();
  }

  /** Serial, before the search. */
  reset(): void {
    this.#beginEmpty();
    for (const { ordinal, declared } of this.#kinds)
      if (
        declared !== null &&
        declared.rules !== null &&
        this.intern(ordinal, declared.initial([])) !== EMPTY_LINK
      )
        throw new Error(`an empty link of ${declared.name} is not part ${EMPTY_LINK}`);
  }

  /** Before a barrier at which a savepoint may be taken: ids that were taken and not used stay so, and no id changes its part. */
  release(): void {
    for (const { freeIds } of this.#kinds) freeIds.length = 0;
  }

  /**
   * Serial, instead of `reset`: stores the parts of another process under the ids that they had there. `next` gives so many
   * words of `contentsIn`, until it is called again. Throws a CapacityError when there is no room.
   */
  restore(kept: CheckpointParts, next: (count: number) => Int32Array): void {
    this.#beginEmpty();
    const sendOnce = kept.operations.indexOf("sendOnce");
    for (const { kind, form, count } of kept.kinds) {
      const stored = this.#kinds[kind];
      const unused: number[] = [];
      let used = -1;
      for (let id = 0; id < count; id++) {
        const length = next(1)[0];
        if (length === UNUSED) {
          unused.push(id);
          continue;
        }
        const words = next(wordsOf(form, length));
        if (form === "operation") {
          // All others are found out again; see messagesSentOnce.
          if (words[1] === sendOnce) this.internOperationWords(words[0], SEND_ONCE, words[2]);
          continue;
        }
        stored.freeIds.push(id);
        if (this.#internContentOf(stored, words, length) !== id || stored.freeIds.length > 0)
          throw new Error(`part ${id} of kind ${kind} is there already`);
        used = id;
        this.resizeIfNeeded();
      }
      if (form === "operation") continue;
      this.#memory.partCounts[kind] = count;
      // A loop over all ids finds a value once more.
      for (const id of unused) this.#enter(kind, id, this.#record(kind, used));
    }
    if (this.#header[HEADER.entries] > this.#memory.partIndex.length * 0.8) throw new CapacityError("values");
  }

  #internContentOf(stored: StoredKind, words: Int32Array, length: number): number {
    if (stored.ordinal === this.#notesKind) return this.#internWords(stored, [...words]);
    if (stored.form !== "value") return this.#internCollection(stored, [...words]);
    const bytes = new Uint8Array(words.buffer, words.byteOffset, length).slice();
    // Equal values must have equal encodings, whichever build has encoded them.
    if (
      stored.kept++ < ENCODED_AGAIN &&
      compareBytes(this.codec.encode(this.codec.decode(bytes)), bytes) !== 0
    )
      throw new Error("a value has another encoding now");
    return this.#internBytes(stored, bytes);
  }

  /** After a barrier. */
  refresh(): void {
    this.#indexMask = this.#header[HEADER.slots] - 1;
    this.#renames.refresh();
  }

  /** Serial: makes the index and the renamings larger if they are filling up. */
  makeRoom(): void {
    const { partIndex } = this.#memory;
    if (this.#renames.needsResizing) this.#renames.makeRoom();
    const before = this.#header[HEADER.slots];
    const slots = this.#slotsFor(this.#header[HEADER.entries], before);
    if (slots === before) return;
    const kept = partIndex.slice(0, Math.max(before, this.#header[HEADER.spilled]));
    partIndex.fill(0, 0, kept.length);
    this.#header[HEADER.slots] = slots;
    this.#header[HEADER.spilled] = 0;
    for (const record of kept) if (record !== 0) this.#index(record, slots);
  }

  /** Slots for an index of so many entries: `slots`, or as many more as the region allows. */
  #slotsFor(entries: number, slots: number): number {
    let enough = slots;
    while (entries >= enough * 0.4 && enough * 4 <= this.#memory.partIndex.length) enough *= 4;
    return enough;
  }

  /** Serial: enters a record that is not in the index. */
  #index(record: number, slots: number): void {
    const { partIndex, arena } = this.#memory;
    const probe = this.#probe;
    probe.begin(this.#indexHash(arena, record), slots, partIndex.length);
    while (partIndex[probe.at] !== 0) probe.next();
    partIndex[probe.at] = record;
    this.#noteSpill(probe);
  }

  /** Serial, as above, where no worker waits at a barrier: between the initial states. */
  resizeIfNeeded(): void {
    if (!this.crowded) return;
    this.makeRoom();
    this.refresh();
  }

  #noteSpill({ tableEnd }: Probe): void {
    if (tableEnd <= this.#header[HEADER.slots]) return;
    for (;;) {
      const noted = Atomics.load(this.#header, HEADER.spilled);
      if (noted >= tableEnd) return;
      Atomics.compareExchange(this.#header, HEADER.spilled, noted, tableEnd);
    }
  }

  /** Whether the index or the arena is so full that the workers should meet. */
  get crowded(): boolean {
    return this.#renames.needsResizing || this.#header[HEADER.entries] > this.#header[HEADER.slots] * 0.5;
  }

  /** Whether no more parts can be stored. */
  get full(): boolean {
    const { arena, partIndex } = this.#memory;
    return (
      this.#header[HEADER.top] > arena.length - 2 ** 20 ||
      this.#header[HEADER.entries] > partIndex.length * 0.8
    );
  }

  countOf(kind: number): number {
    return this.#memory.partCounts[kind];
  }

  /** All values of a variable, or all messages of a network, in no certain order; null if there are more than `max`. */
  valuesOf(kind: number, max: number): unknown[] | null {
    const { form, members } = this.#kinds[kind];
    const of = form === "ordered" || form === "unordered" ? members : kind;
    const count = this.countOf(of);
    return count > max ? null : Array.from({ length: count }, (_, id) => this.value(of, id));
  }

  // --- interning -----------------------------------------------------------------------------------

  /** The id of a value as a part of a kind. */
  intern(kind: number, value: unknown): number {
    const stored = this.#kinds[kind];
    if (stored.form === "value") return this.#internValue(stored, value);
    const known = this.#knownId(stored, value);
    if (known !== undefined) return known;
    const words: number[] = [];
    if (stored.form === "fields") this.#fieldWords(stored, value, words);
    else if (stored.form === "ordered")
      for (const m of value as List<unknown>) words.push(this.intern(stored.members, m));
    else
      for (const [m, count] of value as ImmutableMap<unknown, number>)
        words.push(this.intern(stored.members, m), count);
    return this.#internCollection(stored, stored.form === "unordered" ? sortPairs(words) : words);
  }

  /** Only what was decoded here is known by identity: other objects may be built in a way that lets them change. */
  #knownId(stored: StoredKind, value: unknown): number | undefined {
    return typeof value === "object" && value !== null
      ? stored.objects.get(value)
      : stored.primitives.get(value);
  }

  #internValue(stored: StoredKind, value: unknown): number {
    const known = this.#knownId(stored, value);
    if (known !== undefined) return known;
    const id = this.#internBytes(stored, this.codec.encode(value));
    if (isSmall(value) && stored.primitives.size < PRIMITIVES_MAX) stored.primitives.set(value, id);
    return id;
  }

  /** The ids of a value's shape and of its fields. */
  #fieldWords(stored: StoredKind, value: unknown, words: number[]): void {
    const members = this.#kinds[stored.members];
    if (isRecord(value)) {
      const type = recordTypeOf(value as never);
      words.push(this.#shapeId(members, type, type.fields));
      for (const field of type.fields)
        words.push(this.#internField(members, field, value.get(field as never)));
    } else if (isValueObject(value)) {
      if (Object.getOwnPropertySymbols(value).length > 0) this.codec.encode(value);
      const fields = fieldNamesOf(value);
      words.push(this.#shapeId(members, null, fields));
      for (const field of fields) words.push(this.#internField(members, field, value[field]));
    } else words.push(this.#internValue(members, WHOLE), this.#internValue(members, value));
  }

  /** The id of a shape among the values of fields: a list of the record type's name (or none) and the fields. */
  #shapeId(members: StoredKind, type: RecordType | null, fields: readonly string[]): number {
    const key = type ?? fields;
    let id = members.shapeIds.get(key);
    if (id === undefined) {
      id = this.#internValue(members, List<string | null>([type === null ? null : type.name, ...fields]));
      members.shapeIds.set(key, id);
    }
    return id;
  }

  /** The shape of a part that has members, by the id that its content begins with. */
  #shapeOf(stored: StoredKind, id: number): Shape {
    const known = stored.shapes[id];
    if (known !== undefined) return known;
    const told = this.value(stored.members, id) as string | List<string | null>;
    const [name = null, ...fields] = told === WHOLE ? [] : told;
    const names = fields as string[];
    const shape: Shape = {
      type: name === null ? null : findRecordType(name, names)!,
      fields: told === WHOLE ? null : names,
      positions: new Map(names.map((field, at) => [field, at + 1])),
    };
    stored.shapes[id] = shape;
    return shape;
  }

  /** Where a field stands among the members of a part: 0 for SHAPE, -1 for the whole part. */
  positionOf(kind: number, id: number, field: string | null): number {
    if (field === null) return -1;
    if (this.isBucket(kind)) return field === SIZE ? SIZE_POSITION : KEY_POSITION + keyOfField(field);
    return field === SHAPE ? 0 : this.#shapeAt(this.#kinds[kind], id).positions.get(field)!;
  }

  #shapeAt(stored: StoredKind, id: number): Shape {
    return this.#shapeOf(stored, this.member(stored.ordinal, id, 0));
  }

  /** The parts of a state, for a function that is to be observed: fields are had without their record. */
  observed(ids: Int32Array, reversed = false): ObservedParts {
    const { kindAt } = this;
    const found = (kind: number, id: number): unknown =>
      reversed ? this.valueReversed(kind, id) : this.value(kind, id);
    return {
      value: (at) => found(kindAt[at], ids[at]),
      recordType: (at) => {
        const stored = this.#kinds[kindAt[at]];
        return stored.form === "fields" ? this.#shapeAt(stored, ids[at]).type : null;
      },
      field: (at, field) => {
        const stored = this.#kinds[kindAt[at]];
        const position = this.positionOf(stored.ordinal, ids[at], field);
        return found(stored.members, this.member(stored.ordinal, ids[at], position));
      },
    };
  }

  /** The id of the member at a position of a part's content; of a record, 0 is its shape. */
  member(kind: number, id: number, position: number): number {
    const stored = this.#kinds[kind];
    const start = (id < stored.starts.length && stored.starts[id]) || this.#startOf(stored, id);
    if (position >= SIZE_POSITION && this.isBucket(kind)) return this.#inBucket(stored, start, position);
    return this.#memory.arena[start + position];
  }

  isBucket(kind: number): boolean {
    return this.#kinds[kind].declared?.isBucket === true;
  }

  /** Returns the kind of the keys and values in a kind of buckets. */
  keyKindOf(buckets: number): number {
    return this.#kinds[this.#kinds[buckets].members].members;
  }

  /** Returns the size of a bucket; or the id, plus 1, of the entry of a key, 0 if it has none. See split/key-reads.ts. */
  #inBucket(stored: StoredKind, start: number, position: number): number {
    const { arena } = this.#memory;
    const length = arena[start - this.#contentOffset(stored) + RECORD.length];
    if (position === SIZE_POSITION) return length >> 1;
    for (let at = start; at < start + length; at += 2)
      if (this.member(stored.members, arena[at], KEY_OF_ENTRY) === position - KEY_POSITION)
        return arena[at] + 1;
    return 0;
  }

  /** Where the content of a part begins in the arena. */
  #startOf(stored: StoredKind, id: number): number {
    if (id >= stored.starts.length) {
      const larger = new Int32Array(2 ** Math.ceil(Math.log2(id + 2)));
      larger.set(stored.starts);
      stored.starts = larger;
    }
    const start = this.#record(stored.ordinal, id) + this.#contentOffset(stored);
    stored.starts[id] = start;
    return start;
  }

  #internField(members: StoredKind, field: string, value: unknown): number {
    try {
      return this.#internValue(members, value);
    } catch (error) {
      throw atPath(field, error);
    }
  }

  /** Keeps some words for a search that goes on from here in another process. */
  keepNote(words: readonly number[]): void {
    this.#internWords(this.#kinds[this.#notesKind], words);
  }

  /** All that was kept so. */
  *notes(): Generator<readonly number[]> {
    const stored = this.#kinds[this.#notesKind];
    for (let id = 0; id < this.countOf(this.#notesKind); id++) yield this.#content(stored, id);
  }

  /** The id of an operation at a location. */
  internOperation(slot: number, code: OperationCode | "put" | "drop", operand: unknown): number {
    const kind = this.kindAt[slot];
    let id = 0;
    if (code === "assign") id = this.intern(kind, operand);
    else if (code === "spend") id = operand as number;
    else if (code === "record") id = this.intern(this.#eventKind[kind], operand);
    else if (code !== "clear") id = this.internMessage(kind, operand);
    return this.internOperationWords(slot, CODES.indexOf(code), id);
  }

  /** The id of the operation that changes fields of a record such as `part`, whatever the others are. */
  internChange(slot: number, part: number, changed: ReadonlyMap<string, unknown>): number {
    const stored = this.#kinds[this.kindAt[slot]];
    const members = this.#kinds[stored.members];
    const shape = this.#shapeAt(stored, part);
    const words: number[] = [];
    for (const [field, value] of changed)
      words.push(shape.positions.get(field)!, this.#internField(members, field, value));
    const id = this.#internWords(this.#kinds[this.#changesKind], sortPairs(words));
    return this.internOperationWords(slot, CHANGE, id);
  }

  /** How many messages were ever made for a network. */
  messageCount(network: number): number {
    return this.countOf(this.#kinds[network].members);
  }

  /** Makes all values of a variable under all other names, too. `swaps`: exchanges that generate all renamings. */
  closeValues(kind: number, swaps: readonly Permutation[]): void {
    // Values that are made on the way are renamed in their turn.
    for (let id = 0; id < this.countOf(kind); id++) for (const swap of swaps) this.rename(kind, id, swap);
  }

  /** The same for all messages that were ever made for a network. */
  closeMessages(network: number, swaps: readonly Permutation[]): void {
    this.closeValues(this.#kinds[network].members, swaps);
  }

  /** The message that an operation takes off a network; -1 if it does something else. */
  messageTaken(operation: number): number {
    const { code, operand: message } = this.#operationWords(operation);
    return code === REMOVE ? message : -1;
  }

  /** The message that an operation sends only if it is not there; -1 if it does something else. */
  messageSentOnce(operation: number): number {
    const { code, operand: message } = this.#operationWords(operation);
    return code === SEND_ONCE ? message : -1;
  }

  /** The messages of a network that something sends only if they are not there. */
  messagesSentOnce(network: number): Set<number> {
    const found = new Set<number>();
    for (let operation = 0; operation < this.countOf(this.#operationKind); operation++) {
      const { slot, code, operand: message } = this.#operationWords(operation);
      if (code === SEND_ONCE && this.kindAt[slot] === network) found.add(message);
    }
    return found;
  }

  messageBytes(network: number, id: number): Uint8Array {
    return this.bytesOf(this.#kinds[network].members, id);
  }

  /** The id of a message of a network. */
  internMessage(network: number, value: unknown): number {
    return this.intern(this.#kinds[network].members, value);
  }

  internOperationWords(slot: number, code: number, operand: number): number {
    const stored = this.#kinds[this.#operationKind];
    const words = this.#contentWords;
    words[0] = slot;
    words[1] = code;
    words[2] = operand;
    return this.#store(stored, hashWords(words, 3), 3, 3, 0, 0, 0);
  }

  /** Content that is known by its words alone. */
  #internWords(stored: StoredKind, words: readonly number[]): number {
    this.#reserveContent(words.length + 1);
    for (let at = 0; at < words.length; at++) this.#contentWords[at] = words[at];
    return this.#internContent(stored, words.length);
  }

  /** The id of the part whose content is the first `count` words of #contentWords. */
  #internContent(stored: StoredKind, count: number): number {
    return this.#store(stored, hashWords(this.#contentWords, count), count, count, 0, 0, 0);
  }

  #internBytes(stored: StoredKind, bytes: Uint8Array): number {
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

  /** `words`: ids of members in order, or sorted pairs of message and count. */
  #internCollection(stored: StoredKind, words: readonly number[]): number {
    this.#reserveContent(words.length + 1);
    const content = this.#contentWords;
    for (let at = 0; at < words.length; at++) content[at] = words[at];
    const hash = hashWords(content, words.length) ^ stored.ordinal;
    const known = this.#peek(stored, hash, words.length);
    return known >= 0 ? known : this.#storeCollection(stored, hash, words);
  }

  /**
   * Returns the id of the collection in #contentWords if it has the first slot for its hash; else -1. A plain
   * load suffices: a record is written before its slot, and is read through it.
   */
  #peek(stored: StoredKind, hash: number, length: number): number {
    const { arena, partIndex } = this.#memory;
    const record = partIndex[hash & this.#indexMask];
    const isFound =
      record !== 0 &&
      arena[record + RECORD.kind] === stored.ordinal &&
      arena[record + RECORD.length] === length &&
      equalWords(arena, record + this.#contentOffset(stored), this.#contentWords, length);
    return isFound ? arena[record + RECORD.id] : -1;
  }

  #storeCollection(stored: StoredKind, hash: number, words: readonly number[]): number {
    const { members } = stored;
    const paired = stored.form === "unordered";
    let low = 0x51ed270b;
    let high = 0x2127599b;
    let names = 0;
    for (let at = 0; at < words.length; at += paired ? 2 : 1) {
      const record = this.#record(members, words[at]);
      const { arena } = this.#memory;
      names |= arena[record + RECORD.names];
      if (!paired) {
        low = avalanche(Math.imul(low, 31) ^ arena[record + RECORD.hashLow]);
        high = avalanche(Math.imul(high, 37) ^ arena[record + RECORD.hashHigh]);
      } else {
        low = (low + avalanche(arena[record + RECORD.hashLow] ^ Math.imul(words[at + 1], 0x9e3779b1))) | 0;
        high = (high + avalanche(arena[record + RECORD.hashHigh] ^ Math.imul(words[at + 1], 0x85ebca6b))) | 0;
      }
    }
    return this.#store(stored, hash, words.length, words.length, avalanche(low), avalanche(high), names);
  }

  #reserveContent(wordCount: number): void {
    if (wordCount <= this.#contentWords.length) return;
    this.#bytes = new Uint8Array(2 ** Math.ceil(Math.log2(wordCount * 4)));
    this.#contentWords = new Int32Array(this.#bytes.buffer);
  }

  #indexHash(arena: Int32Array, record: number): number {
    const stored = this.#kinds[arena[record + RECORD.kind]];
    if (stored.form === "value") return arena[record + RECORD.hashLow] ^ stored.ordinal;
    const length = arena[record + RECORD.length];
    const start = record + this.#contentOffset(stored);
    const hash = hashWords(arena.subarray(start, start + length), length);
    return stored.form === "operation" || stored.form === "changes" ? hash : hash ^ stored.ordinal;
  }

  #contentOffset(stored: StoredKind): number {
    return (
      RECORD.rows + stored.rowCount * (1 + this.#rowWords) + (stored.rowCount > 0 ? this.#denseOrder : 0)
    );
  }

  /** Finds or makes the record of the content in #contentWords; the id of the part. `names` -2: compute. */
  #store(
    stored: StoredKind,
    hash: number,
    wordCount: number,
    length: number,
    low: number,
    high: number,
    names: number,
  ): number {
    const { arena, partIndex } = this.#memory;
    const content = this.#contentWords;
    const offset = this.#contentOffset(stored);
    let ours = 0;
    let id = -1;
    const probe = this.#probe;
    for (probe.begin(hash, this.#indexMask + 1, partIndex.length); ; probe.next()) {
      const { at } = probe;
      // Pairs with the compareExchange below: the record at a nonzero offset has been written.
      let record = Atomics.load(partIndex, at);
      if (record === 0) {
        if (ours === 0) {
          const made = content.slice(0, wordCount);
          const mask = names === -2 ? this.#namesIn(made, length) : names;
          ours = this.#allocate(offset + wordCount);
          id = stored.freeIds.pop() ?? Atomics.add(this.#memory.partCounts, stored.ordinal, 1);
          if (id >= PART_CHUNK * PART_CHUNKS_MAX) throw new CapacityError("values of one variable");
          arena[ours + RECORD.kind] = stored.ordinal;
          arena[ours + RECORD.id] = id;
          arena[ours + RECORD.hashLow] = low;
          arena[ours + RECORD.hashHigh] = high;
          arena[ours + RECORD.length] = length;
          arena[ours + RECORD.names] = mask;
          arena.set(made, ours + offset);
          this.#enter(stored.ordinal, id, ours);
          // Finding the names may have used the content buffer.
          content.set(made);
        }
        record = Atomics.compareExchange(partIndex, at, 0, ours);
        if (record === 0) {
          Atomics.add(this.#header, HEADER.entries, 1);
          this.#noteSpill(probe);
          return id;
        }
      }
      if (
        arena[record + RECORD.kind] === stored.ordinal &&
        arena[record + RECORD.length] === length &&
        equalWords(arena, record + offset, content, wordCount)
      ) {
        if (id >= 0) {
          arena[ours + RECORD.kind] = UNUSED;
          stored.freeIds.push(id);
        }
        return arena[record + RECORD.id];
      }
    }
  }

  /** The names that occur in an encoded value, as bits; all bits when there are too many names for a word. */
  #namesIn(words: Int32Array, length: number): number {
    const { nameCount, firstName } = this.names;
    if (nameCount === 0) return 0;
    if (nameCount > 31) return -1;
    let mask = 0;
    const bytes = new Uint8Array(words.buffer, words.byteOffset, length);
    this.codec.encode(this.codec.decode(bytes), (set, index) => {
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
      // The region may be so large that what is beyond it is a number below 0 in the control region.
      if (this.#arenaNext < 0 || this.#arenaEnd > this.#memory.arena.length) {
        this.#arenaNext = this.#arenaEnd = 0;
        throw new CapacityError("values");
      }
    }
    const at = this.#arenaNext;
    this.#arenaNext += wordCount;
    return at;
  }

  #enter(kind: number, id: number, record: number): void {
    const { partChunks, arena } = this.#memory;
    const slot = kind * PART_CHUNKS_MAX + Math.floor(id / PART_CHUNK);
    let chunk = Atomics.load(partChunks, slot);
    if (chunk === 0) {
      const made = this.#allocate(PART_CHUNK);
      chunk = Atomics.compareExchange(partChunks, slot, 0, made);
      if (chunk === 0) chunk = made;
    }
    arena[chunk + (id % PART_CHUNK)] = record;
  }

  #record(kind: number, id: number): number {
    const chunk = this.#memory.partChunks[kind * PART_CHUNKS_MAX + (id >>> 10)];
    return this.#memory.arena[chunk + (id & (PART_CHUNK - 1))];
  }

  // --- values --------------------------------------------------------------------------------------

  /** The value of a part; mailboxes as a Map from message to count, channels as a List. */
  value(kind: number, id: number): unknown {
    const known = this.#values.get(kind, id);
    if (known !== undefined) return known;
    const stored = this.#kinds[kind];
    const made = this.#decode(stored, id, false);
    this.#values.put(kind, id, made, this.#bytesTaken(stored, id));
    if (typeof made === "object" && made !== null) stored.objects.set(made, id);
    return made;
  }

  #bytesTaken({ form, ordinal }: StoredKind, id: number): number {
    const length = this.#memory.arena[this.#record(ordinal, id) + RECORD.length];
    return VALUE_BYTES + (form === "value" ? length : 4 * length);
  }

  /** The value with unordered collections filled in the opposite order, for the audit. Equal parts are one object. */
  valueReversed(kind: number, id: number): unknown {
    const known = this.#reversed.get(kind, id);
    if (known !== undefined) return known;
    const stored = this.#kinds[kind];
    const made = this.#decode(stored, id, true);
    this.#reversed.put(kind, id, made, this.#bytesTaken(stored, id));
    return made;
  }

  message(network: number, id: number): unknown {
    return this.value(this.#kinds[network].members, id);
  }

  messageReversed(network: number, id: number): unknown {
    return this.valueReversed(this.#kinds[network].members, id);
  }

  #decode(stored: StoredKind, id: number, reversed: boolean): unknown {
    const record = this.#record(stored.ordinal, id);
    const { arena } = this.#memory;
    const length = arena[record + RECORD.length];
    const start = record + this.#contentOffset(stored);
    if (stored.form === "value") return this.codec.decode(this.#bytesAt(start, length), reversed);
    const { members } = stored;
    const memberAt = (at: number): unknown => {
      const member = arena[start + at];
      return reversed ? this.valueReversed(members, member) : this.value(members, member);
    };
    if (stored.form === "fields") {
      const { type, fields } = this.#shapeOf(stored, arena[start]);
      if (fields === null) return memberAt(1);
      // Without a prototype, so that __proto__ is a field like others.
      const made: Record<string, unknown> = type === null ? unfinishedValue() : Object.create(null);
      for (let at = 0; at < fields.length; at++) made[fields[at]] = memberAt(at + 1);
      return type === null ? Object.freeze(made) : type.make(made);
    }
    if (stored.form === "ordered") return List(Array.from({ length }, (_, at) => memberAt(at)));
    const entries: { bytes: Uint8Array; entry: [unknown, number] }[] = [];
    for (let at = 0; at < length; at += 2)
      entries.push({
        bytes: this.bytesOf(members, arena[start + at]),
        entry: [memberAt(at), arena[start + at + 1]],
      });
    entries.sort((a, b) => (reversed ? compareBytes(b.bytes, a.bytes) : compareBytes(a.bytes, b.bytes)));
    return ImmutableMap(entries.map(({ entry }) => entry));
  }

  /** The canonical encoding of a part of any kind, for orders by content. */
  bytesOf(kind: number, id: number): Uint8Array {
    const stored = this.#kinds[kind];
    if (stored.form !== "value") return this.codec.encode(this.value(kind, id));
    const record = this.#record(kind, id);
    const length = this.#memory.arena[record + RECORD.length];
    return this.#bytesAt(record + this.#contentOffset(stored), length);
  }

  #bytesAt(word: number, length: number): Uint8Array {
    return new Uint8Array(this.#memory.arena.buffer, word * 4, length).slice();
  }

  /** Ids of the messages in a mailbox (with a count above 0 unless `delivered`) or of a channel's head. */
  messagesIn(kind: number, id: number, delivered: boolean): number[] {
    const stored = this.#kinds[kind];
    const record = this.#record(kind, id);
    const { arena } = this.#memory;
    const length = arena[record + RECORD.length];
    const start = record + this.#contentOffset(stored);
    if (stored.form === "ordered") return length === 0 ? [] : [arena[start]];
    const ids: number[] = [];
    for (let at = 0; at < length; at += 2)
      if (delivered || arena[start + at + 1] > 0) ids.push(arena[start + at]);
    return ids;
  }

  /** The head of a channel as an id + 1; 0 when it is empty. */
  head(kind: number, id: number): number {
    const isEmpty = this.#memory.arena[this.#record(kind, id) + RECORD.length] === 0;
    return isEmpty ? 0 : this.member(kind, id, 0) + 1;
  }

  /** Compares two parts of one kind by content: by hash, then by encoding. */
  compare(kind: number, a: number, b: number): number {
    if (a === b) return 0;
    const { arena } = this.#memory;
    const ra = this.#record(kind, a);
    const rb = this.#record(kind, b);
    const low = arena[ra + RECORD.hashLow] - arena[rb + RECORD.hashLow];
    if (low !== 0) return low;
    const high = arena[ra + RECORD.hashHigh] - arena[rb + RECORD.hashHigh];
    if (high !== 0) return high;
    return compareBytes(this.bytesOf(kind, a), this.bytesOf(kind, b));
  }

  /** A link without the messages that are ignored. */
  filtered(kind: number, id: number, isIgnored: (message: number) => boolean): number {
    const stored = this.#kinds[kind];
    const words = this.#content(stored, id);
    const step = stored.form === "unordered" ? 2 : 1;
    const kept: number[] = [];
    for (let at = 0; at < words.length; at += step)
      if (!isIgnored(words[at])) for (let n = 0; n < step; n++) kept.push(words[at + n]);
    return kept.length === words.length ? id : this.#internCollection(stored, kept);
  }

  /**
   * A number for some members of a part, or (`positions` null) for all of it. Equal for parts of one kind that have the
   * same there, and for nothing else: neither for parts of another kind, nor for what is seen of a part at other positions.
   */
  internView(kind: number, id: number, positions: readonly number[] | null): number {
    const count = positions === null ? 1 : positions.length;
    this.#reserveContent(2 * count + 2);
    const words = this.#contentWords;
    words[0] = kind;
    for (let n = 0; n < count; n++) {
      words[2 * n + 1] = positions === null ? WHOLE_PART : positions[n];
      words[2 * n + 2] = positions === null ? id : this.member(kind, id, positions[n]);
    }
    // An odd number of words: no change of fields has the same content.
    return this.#internContent(this.#kinds[this.#changesKind], 2 * count + 1);
  }

  /** The id of the part at a location, or of the value of a field of it. */
  found(ids: Int32Array, slot: number, field: string | null): number {
    const kind = this.kindAt[slot];
    const id = ids[slot];
    return field === null ? id : this.member(kind, id, this.positionOf(kind, id, field));
  }

  /** A hash of a part at a location, the same under all names: for choosing samples. */
  hashOfPart(slot: number, id: number): number {
    return this.#namelessHash(this.kindAt[slot], id, slot);
  }

  /**
   * Adds to `sums` how each name occurs in a part. What is the same under all names is returned: a part that cannot hold any.
   * `salt`: of the place where the part was found.
   */
  addPattern(kind: number, id: number, slot: number, salt: number, sums: Int32Array): number {
    const { arena } = this.#memory;
    const stored = this.#kinds[kind];
    if (sums.length === 0 || stored.rowCount === 0 || stored.declared?.role === "budget")
      return avalanche(salt ^ arena[this.#record(kind, id) + RECORD.hashHigh]);
    const rows = this.rowsOf(kind, id, slot);
    for (let name = 0; name < sums.length; name++)
      sums[name] = (sums[name] + avalanche(salt ^ arena[rows + name])) | 0;
    return 0;
  }

  /** The kind of the messages on the link at a location. */
  messageKindAt(link: number): number {
    return this.#kinds[this.kindAt[link]].members;
  }

  /** Returns the kind and the id of the part at a location, or of the value of a field of it. */
  foundWithKind(ids: Int32Array, slot: number, field: string | null): readonly [number, number] {
    const kind = this.kindAt[slot];
    return [field === null ? kind : this.#kinds[kind].members, this.found(ids, slot, field)];
  }

  /** An event that an operation appends to a history, and its kind. */
  appended(operation: number): readonly [number, number] {
    const { slot, operand: event } = this.#operationWords(operation);
    return [this.#eventKind[this.kindAt[slot]], event];
  }

  /** A hash of what a step of an outcome does to a part, whatever with: which operation, and which fields it changes. */
  hashOfWrite(step: number): number {
    if (step < 0) return ASSIGN;
    const { code, operand } = this.#operationWords(step);
    if (code !== CHANGE) return code;
    return this.#content(this.#kinds[this.#changesKind], operand).reduce(
      (hash, word, at) => (at % 2 === 0 ? Math.imul(hash ^ word, 0x9e3779b1) : hash),
      code,
    );
  }

  #namelessHash(kind: number, id: number, slot: number): number {
    const { arena } = this.#memory;
    const { nameCount } = this.names;
    if (nameCount === 0 || this.#kinds[kind].rowCount === 0)
      return arena[this.#record(kind, id) + RECORD.hashHigh];
    const rows = this.rowsOf(kind, id, slot);
    let hash = 0;
    for (let name = 0; name < nameCount; name++) hash = (hash + arena[rows + name]) | 0;
    return avalanche(hash);
  }

  // --- operations ----------------------------------------------------------------------------------

  /** Returns the location, the code and the operand of an operation. */
  #operationWords(operation: number): {
    readonly slot: number;
    readonly code: number;
    readonly operand: number;
  } {
    const { arena } = this.#memory;
    const start = this.#record(this.#operationKind, operation) + RECORD.rows;
    return { slot: arena[start], code: arena[start + 1], operand: arena[start + 2] };
  }

  /** For traces: what an operation does, and with which message if it is about one. */
  describeOperation(operation: number): { code: (typeof CODES)[number]; kind: number; operand: unknown } {
    const { slot, code, operand } = this.#operationWords(operation);
    const kind = this.kindAt[slot];
    const name = CODES[code];
    return { code: name, kind, operand: isOfMessage(name) ? this.message(kind, operand) : operand };
  }

  /**
   * The part after an operation, NOT_POSSIBLE, or refusedBy(budget). `reversed`: what appends to a history is given values
   * built in another order, for the audit.
   */
  apply(operation: number, part: number, reversed = false): number {
    const words = this.#operationWords(operation);
    const kind = this.kindAt[words.slot];
    const code = CODES[words.code];
    const { operand } = words;
    if (code === "assign") return operand;
    if (code === "ignore") throw new Error("what is ignored depends on the receiver");
    const stored = this.#kinds[kind];
    if (code === "change") return this.#applyChange(stored, part, operand);
    if (code === "put" || code === "drop") return this.#applyToBucket(stored, part, code, operand);
    if (stored.declared!.rules === null) {
      const given = (of: number, id: number): unknown =>
        reversed ? this.valueReversed(of, id) : this.value(of, id);
      const event = code === "spend" ? operand : given(this.#eventKind[kind], operand);
      const result = applied(stored.declared!, given(kind, part), code, event);
      if (result instanceof Disabled)
        return result.budget === null ? NOT_POSSIBLE : refusedBy(result.budget.ordinal);
      return storing(
        () => stored.declared!.eventNames.result,
        null,
        () => this.intern(kind, result),
      );
    }
    return stored.form === "ordered"
      ? this.#applyOrdered(stored, part, code, operand)
      : this.#applyUnordered(stored, part, code, operand);
  }

  /** Returns the code of an operation, and the id of its operand. */
  operationOf(operation: number): { readonly code: (typeof CODES)[number]; readonly operand: number } {
    const { code, operand } = this.#operationWords(operation);
    return { code: CODES[code], operand };
  }

  /** Whether an operation calls a function of the spec, as recording in a history does. */
  isRecording(operation: number): boolean {
    return CODES[this.#operationWords(operation).code] === "record";
  }

  /** Whether an operation on anything but a budget may answer NOT_POSSIBLE. */
  mayRefuse(operation: number): boolean {
    const code = CODES[this.#operationWords(operation).code];
    return code === "remove" || code === "sendOnce";
  }

  /** Positions of the fields that an operation replaces, as bits; -1 if it changes a part in another way. */
  positionsChanged(operation: number): number {
    const { code, operand: changes } = this.#operationWords(operation);
    if (code !== CHANGE) return -1;
    const words = this.#content(this.#kinds[this.#changesKind], changes);
    let bits = 0;
    for (let at = 0; at < words.length; at += 2) bits |= words[at] < 31 ? 1 << words[at] : -1;
    return bits;
  }

  /** A record with some fields replaced. What the change was made from has told the record's shape. */
  #applyChange(stored: StoredKind, part: number, changes: number): number {
    const { arena } = this.#memory;
    const kind = this.#changesKind;
    const start = this.#startOf(this.#kinds[kind], changes);
    const length = arena[this.#record(kind, changes) + RECORD.length];
    const words = this.#content(stored, part);
    for (let at = 0; at < length; at += 2) words[arena[start + at]] = arena[start + at + 1];
    return this.#internCollection(stored, words);
  }

  #content(stored: StoredKind, id: number): number[] {
    const record = this.#record(stored.ordinal, id);
    const start = record + this.#contentOffset(stored);
    const length = this.#memory.arena[record + RECORD.length];
    const { arena } = this.#memory;
    const words: number[] = [];
    for (let at = 0; at < length; at++) words.push(arena[start + at]);
    return words;
  }

  #applyToBucket(stored: StoredKind, part: number, code: "put" | "drop", entry: number): number {
    const key = this.member(stored.members, entry, KEY_OF_ENTRY);
    const old = this.member(stored.ordinal, part, KEY_POSITION + key) - 1;
    const words = this.#content(stored, part).filter((_, at, all) => all[at & ~1] !== old);
    if (code === "put") words.push(entry, 1);
    return this.#internCollection(stored, sortPairs(words));
  }

  #applyUnordered(stored: StoredKind, part: number, code: OperationCode, message: number): number {
    const rules = stored.declared!.rules as UnorderedRules;
    const words = this.#content(stored, part);
    if (code === "clear") words.length = 0;
    else {
      let at = 0;
      while (at < words.length && words[at] < message) at += 2;
      const held = at < words.length && words[at] === message;
      if (!held) this.#refuseMistakes(stored, words, 2, code, message);
      if (code === "remove") {
        if (!held || words[at + 1] === 0) return NOT_POSSIBLE;
        const left = rules.taken(words[at + 1]);
        if (left === 0 && !rules.memoizes) words.splice(at, 2);
        else words[at + 1] = left;
      } else {
        if (held && code === "sendOnce") return NOT_POSSIBLE;
        if (held && code === "sendIfNew") return part;
        if (held) words[at + 1] = rules.sent(words[at + 1]);
        else words.splice(at, 0, message, rules.sent(0));
      }
    }
    return this.#internCollection(stored, words);
  }

  #applyOrdered(stored: StoredKind, part: number, code: OperationCode, message: number): number {
    const rules = stored.declared!.rules as FifoRules;
    const words = this.#content(stored, part);
    if (code === "clear") words.length = 0;
    else if (code === "remove") {
      const at = words.indexOf(message);
      // One before it that Immutable calls equal would be taken in its place.
      if (at !== 0) this.#refuseMistakes(stored, at === -1 ? words : words.slice(0, at), 1, code, message);
      if (at === -1) return NOT_POSSIBLE;
      words.splice(at, 1);
    } else {
      const isQueued = words.includes(message);
      if (!isQueued) this.#refuseMistakes(stored, words, 1, code, message);
      if (isQueued && code === "sendOnce") return NOT_POSSIBLE;
      if (isQueued && code === "sendIfNew") return part;
      if (rules.appends(isQueued)) words.push(message);
    }
    return this.#internCollection(stored, words);
  }

  /** See equal-messages.ts. `words` hold a message every `step`, and not this one where it is looked for. */
  #refuseMistakes(
    stored: StoredKind,
    words: readonly number[],
    step: 1 | 2,
    code: OperationCode,
    message: number,
  ): void {
    if (looksFor(stored.declared!, code) === "nothing") return;
    const messages = stored.members;
    for (let at = 0; at < words.length; at += step)
      if (
        this.#hashOf(messages, words[at]) === this.#hashOf(messages, message) &&
        is(this.value(messages, words[at]), this.value(messages, message))
      )
        throw mistakenMessage(stored.declared!);
  }

  #hashOf(kind: number, id: number): number {
    const known = this.#hashes.get(kind, id);
    if (known !== undefined) return known;
    const made = hash(this.value(kind, id));
    this.#hashes.put(kind, id, made, 1);
    return made;
  }

  // --- symmetry ------------------------------------------------------------------------------------

  /** Names that occur in a part, as bits. */
  namesOf(kind: number, id: number): number {
    return this.#memory.arena[this.#record(kind, id) + RECORD.names];
  }

  /** The part with its model values renamed. */
  rename(kind: number, id: number, permutation: Permutation): number {
    const stored = this.#kinds[kind];
    const { arena } = this.#memory;
    const record = this.#record(kind, id);
    if (arena[record + RECORD.names] === 0) return id;
    if (this.#denseOrder > 0 && stored.rowCount > 0) {
      const at = record + RECORD.rows + stored.rowCount * (1 + this.#rowWords) + permutation.rank;
      // Pairs with the store below: the renamed part's record has been written.
      const known = Atomics.load(arena, at);
      if (known !== 0) return known - 1;
      const renamed = this.#renamed(stored, id, permutation);
      // Every worker writes the same word here.
      Atomics.store(arena, at, renamed + 1);
      return renamed;
    }
    const key = record;
    const found = this.#renames.find(key, permutation.rank);
    if (found >= 0) return this.#renames.words[found];
    const renamed = this.#renamed(stored, id, permutation);
    this.#renames.put(key, permutation.rank, [renamed]);
    return renamed;
  }

  /** A message on the link at a location with its model values renamed. */
  renameMessage(link: number, message: number, permutation: Permutation): number {
    return this.rename(this.#kinds[this.kindAt[link]].members, message, permutation);
  }

  /** Returns a field that is read of a part under other names: the key of a bucket may have names. */
  renameField(kind: number, field: string | null, permutation: Permutation): string | null {
    const key = this.isBucket(kind) ? keyOfField(field) : -1;
    return key < 0 ? field : fieldOfKey(this.rename(this.keyKindOf(kind), key, permutation));
  }

  /** The same operation under other names; `slots`: where the part at each location goes. */
  renameOperation(operation: number, permutation: Permutation, slots: Int32Array): number {
    const { slot, code, operand } = this.#operationWords(operation);
    const kind = this.kindAt[slot];
    const renamed = this.#renamedOperand(kind, CODES[code], operand, permutation);
    return this.internOperationWords(slots[slot], code, renamed);
  }

  #renamedOperand(
    kind: number,
    code: (typeof CODES)[number],
    operand: number,
    permutation: Permutation,
  ): number {
    if (code === "assign") return this.rename(kind, operand, permutation);
    if (code === "record") return this.rename(this.#eventKind[kind], operand, permutation);
    const { members } = this.#kinds[kind];
    if (isOfMessage(code)) return this.rename(members, operand, permutation);
    if (code !== "change") return operand;
    const changes = this.#kinds[this.#changesKind];
    const words = this.#content(changes, operand);
    for (let at = 1; at < words.length; at += 2) words[at] = this.rename(members, words[at], permutation);
    return this.#internWords(changes, words);
  }

  /** The encoding of a value, with its model values renamed. */
  encodeRenamed(value: unknown, permutation: Permutation | null): Uint8Array {
    return this.codec.encode(value, permutation === null ? null : this.#namingOf(permutation));
  }

  #namingOf(permutation: Permutation): Naming {
    const { firstName } = this.names;
    return (set, index) => {
      const first = firstName[set];
      return first < 0 ? index : permutation.to[first + index];
    };
  }

  #renamed(stored: StoredKind, id: number, permutation: Permutation): number {
    if (stored.form === "value")
      return this.#internBytes(
        stored,
        this.codec.encode(this.value(stored.ordinal, id), this.#namingOf(permutation)),
      );
    const words = this.#content(stored, id);
    const step = stored.form === "unordered" ? 2 : 1;
    for (let at = 0; at < words.length; at += step)
      words[at] = this.rename(stored.members, words[at], permutation);
    return this.#internCollection(stored, step === 1 ? words : sortPairs(words));
  }

  /**
   * Where the signatures of all names in a part stand in the arena. `slot` is where the part stands: the
   * names that own it are told apart from others. A signature does not change when all names are renamed.
   */
  rowsOf(kind: number, id: number, slot: number): number {
    const stored = this.#kinds[kind];
    const { arena } = this.#memory;
    const record = this.#record(kind, id);
    const row = stored.rowCount === 1 ? 0 : this.#offsetAt[slot];
    const ready = record + RECORD.rows + row;
    const rows = record + RECORD.rows + stored.rowCount + row * this.#rowWords;
    // Pairs with the store below.
    if (Atomics.load(arena, ready) === 0) {
      this.#fillRow(stored, id, slot, rows);
      Atomics.store(arena, ready, 1);
    }
    return rows;
  }

  #fillRow(stored: StoredKind, id: number, slot: number, rows: number): void {
    const { arena } = this.#memory;
    // A budget says the same of all names: nothing, so that the canonicalizer may leave it out.
    if (stored.declared?.role === "budget") return;
    if (stored.form === "value") {
      this.signValue(stored.ordinal, id, slot, null, (name, signature) => {
        arena[rows + name] = signature;
      });
      return;
    }
    const words = this.#content(stored, id);
    const { nameCount } = this.names;
    // Summed apart and written once: another worker may be filling, or already reading, the same row.
    const sums = new Int32Array(nameCount);
    const rules = stored.declared?.rules;
    const ranking = rules === null ? new Ranking(this.names, this.#ownerNames(slot)) : null;
    const step = stored.form === "unordered" ? 2 : 1;
    for (let at = 0; at < words.length; at += step) {
      const from = this.rowsOf(stored.members, words[at], slot);
      const weight = weightOf(stored, words, at);
      for (let name = 0; name < nameCount; name++)
        sums[name] = (sums[name] + avalanche(arena[from + name] ^ weight)) | 0;
      ranking?.addField(this.namesOf(stored.members, words[at]), arena, from);
    }
    const mask = rules === undefined ? -1 : rules === null ? VARIABLE_MASK : LINK_MASK;
    for (let name = 0; name < nameCount; name++)
      arena[rows + name] = (sums[name] & mask) + (ranking?.of(name) ?? 0);
  }

  /** The names that own a location, in role order; -1 for owners that are not permuted. */
  #ownerNames(slot: number): number[] {
    const declared = this.#declared[this.kindAt[slot]];
    return declared.ownersAt(slot).map((position, at) => {
      const first = this.names.firstName[declared.owners[at].ordinal];
      return first < 0 ? -1 : first + position;
    });
  }

  /**
   * Signs every name by how it occurs in a value. Other names are anonymous, or known by a colour that is
   * itself invariant under renaming (refinement).
   */
  signValue(
    kind: number,
    id: number,
    slot: number,
    colours: Int32Array | null,
    put: (name: number, signature: number) => void,
  ): void {
    const { firstName, nameCount } = this.names;
    const value = this.value(kind, id);
    const owners = this.#ownerNames(slot);
    const declared = this.#declared[this.kindAt[slot]];
    let salt = Math.imul(kind + 1, 0x9e3779b1);
    declared.ownersAt(slot).forEach((position, at) => {
      if (owners[at] === -1) salt = Math.imul(salt ^ (position + 1), 0x85ebca6b);
      else if (colours !== null) salt = Math.imul(salt ^ (colours[owners[at]] + 1), 0xc2b2ae35);
    });
    const namesHere = this.namesOf(kind, id);
    const sign = (marked: number): number => {
      const bytes = this.codec.encode(value, (set, index) => {
        const first = firstName[set];
        if (first < 0) return index;
        const name = first + index;
        const owner = owners.indexOf(name);
        const base = colours === null ? 0 : colours[name] * 64;
        return base + (owner >= 0 ? 2 + owner : name === marked ? 1 : 0);
      });
      let hash = salt;
      for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
      return avalanche(hash);
    };
    const plain = sign(-1);
    for (let name = 0; name < nameCount; name++) {
      const owner = owners.indexOf(name);
      if (owner >= 0) put(name, avalanche(plain ^ Math.imul(owner + 2, 0x7feb352d)));
      else if (nameCount > 31 || ((namesHere >>> name) & 1) === 1) put(name, sign(name));
      else put(name, plain);
    }
  }

  /** Signs names in a part of any form under colours; for the rare refinement of ties. */
  signColoured(kind: number, id: number, slot: number, colours: Int32Array, sums: Int32Array): void {
    const stored = this.#kinds[kind];
    // A part without names speaks of its owner alone, and that is in the signatures that are refined.
    if (this.namesOf(kind, id) === 0 && this.#declared[this.kindAt[slot]].owners.length < 2) return;
    if (stored.form === "value") {
      this.signValue(kind, id, slot, colours, (name, signature) => {
        sums[name] = (sums[name] + avalanche(signature)) | 0;
      });
      return;
    }
    const words = this.#content(stored, id);
    const own = new Int32Array(sums.length);
    for (let at = 0; at < words.length; at += stored.form === "unordered" ? 2 : 1) {
      own.fill(0);
      this.signColoured(stored.members, words[at], slot, colours, own);
      const weight = weightOf(stored, words, at);
      for (let name = 0; name < sums.length; name++)
        sums[name] = (sums[name] + avalanche(own[name] ^ weight)) | 0;
    }
  }
}

function isSmall(value: unknown): boolean {
  if (typeof value === "string") return value.length <= STRING_LENGTH_MAX;
  return value === null || (typeof value !== "object" && typeof value !== "bigint");
}

/** Tells members apart by the variable they belong to, and by where they stand in it or how often they are there. */
function weightOf({ ordinal, form }: StoredKind, words: readonly number[], at: number): number {
  const place = form === "unordered" ? words[at + 1] + 0x1000 : at + 1;
  return Math.imul(place, 0x9e3779b1) ^ Math.imul(ordinal + 1, 0x3c6ef372);
}

function isOfMessage(code: (typeof CODES)[number]): boolean {
  return SENDING.has(code) || code === "remove" || code === "put" || code === "drop";
}

/** The slots of the index at which a hash is looked for, one after the other. */
class Probe {
  at = 0;
  /** One past the last slot of the table that is looked at. */
  tableEnd = 0;
  #hash = 0;
  #start = 0;
  #mask = 0;
  #left = 0;
  #slotsMax = 0;

  begin(hash: number, slots: number, slotsMax: number): void {
    this.at = hash & (slots - 1);
    this.tableEnd = slots;
    this.#hash = hash;
    this.#start = 0;
    this.#mask = slots - 1;
    this.#left = PROBES_MAX;
    this.#slotsMax = slotsMax;
  }

  next(): void {
    if (--this.#left > 0) {
      this.at = this.#start + ((this.at + 1) & this.#mask);
      return;
    }
    const start = this.tableEnd;
    if (start * 2 > this.#slotsMax) throw new CapacityError("values");
    this.at = start + (avalanche(this.#hash ^ start) & (start - 1));
    this.tableEnd = start * 2;
    this.#start = start;
    this.#mask = start - 1;
    this.#left = PROBES_MAX;
  }
}

/** No more room in a region of shared memory; the search stops with what it has. */
export class CapacityError extends Error {
  override readonly name = "CapacityError";
  readonly full: "states" | "values" | "values of one variable";
  constructor(full: CapacityError["full"]) {
    super(`no room for more ${full}`);
    this.full = full;
  }
}

export function avalanche(word: number): number {
  let hash = word;
  hash ^= hash >>> 16;
  hash = Math.imul(hash, 0x7feb352d);
  hash ^= hash >>> 15;
  hash = Math.imul(hash, 0x846ca68b);
  return hash ^ (hash >>> 16);
}

function hashWords(words: Int32Array, count: number): number {
  let hash = count;
  for (let at = 0; at < count; at++) hash = Math.imul(hash ^ words[at], 0x9e3779b1) ^ (hash >>> 13);
  return avalanche(hash);
}

function equalWords(a: Int32Array, from: number, b: Int32Array, count: number): boolean {
  for (let at = 0; at < count; at++) if (a[from + at] !== b[at]) return false;
  return true;
}

/** Sorts pairs of words by their first, in place; they are few and nearly sorted. */
function sortPairs(words: number[]): number[] {
  for (let n = 2; n < words.length; n += 2) {
    const key = words[n];
    const count = words[n + 1];
    let at = n;
    for (; at > 0 && words[at - 2] > key; at -= 2) {
      words[at] = words[at - 2];
      words[at + 1] = words[at - 1];
    }
    words[at] = key;
    words[at + 1] = count;
  }
  return words;
}
