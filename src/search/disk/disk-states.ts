/**
 * Moves states between memory and disk. All workers call `write`, `merge`, `join` and `take` together, and each handles
 * different partitions. In some files each state is followed by a label: its depth, or its mark.
 */

import type { Engine } from "../../engine/engine.ts";
import type { StateSpace } from "../../engine/state-space.ts";
import type { Barrier } from "../../engine/store/barrier.ts";
import { CONTROL, type SharedMemory } from "../../engine/store/memory.ts";
import { takeRange } from "../bfs/levels.ts";
import type { SearchOptions } from "../options.ts";
import { PHASE, type PhaseId } from "../phase.ts";
import { ByteStrings } from "./byte-strings.ts";
import { DISK } from "./control.ts";
import { MergedStates } from "./merged-states.ts";
import { decodeState, encodeState, PARTITIONS, partitionOf, stateBytesMax } from "./state-bytes.ts";
import { LABEL_BYTES_MAX, type StateFile, StateFiles } from "./state-files.ts";
import { SegmentReader } from "./state-reader.ts";
import { StateWriter } from "./state-writer.ts";
import type { Storage } from "./storage.ts";

/** A worker checks whether it must pause each time it has loaded this many states. */
const LOOK_EVERY = 16;

/** Disk space to leave free for the rest of a checkpoint and for other programs. */
export const SPARE_BYTES = 2 ** 26;

/** The estimated size of a state in a large file. */
const STATE_BYTES = 24;

/** The partition number of a state that is not written. */
const NOT_WRITTEN = 255;

/** The number of states that `partsInOrder` samples. */
const STATES_LOOKED_AT = 2 ** 14;

/** Returned instead of a mark for a state that must not be loaded. */
const NOT_WANTED = -1;

/** The states to expand fill at most this share of the tables. The rest is for their successors. */
export const SOURCE_SHARE = 0.35;

/** Each file slows a merge. So this many files of one kind (successors, known states or marks) trigger a join. */
export const FILES_JOINED = 16;

type Setup = { readonly worker: number; readonly options: SearchOptions };

export class DiskStates {
  readonly files: StateFiles;
  readonly memory: SharedMemory;
  readonly space: StateSpace;
  readonly barrier: Barrier;
  readonly #worker: number;
  readonly #storage: Storage;
  readonly #strings = new ByteStrings();
  readonly #ids: Int32Array;
  readonly #bytesMax: number;
  /** The maximum number of states in memory, even if more would fit. */
  readonly #statesMax: number;
  /** The order in which files store the slots of a state; see partsInOrder. */
  #order: Int32Array = new Int32Array(0);
  /** The number of states that this worker has loaded. */
  #takenCount = 0;

  constructor({ space, memory }: Engine, barrier: Barrier, storage: Storage, { worker, options }: Setup) {
    this.space = space;
    this.memory = memory;
    this.barrier = barrier;
    this.#storage = storage;
    this.#worker = worker;
    this.#statesMax = options.checkpoint?.statesInMemory ?? Number.POSITIVE_INFINITY;
    this.files = new StateFiles(memory);
    this.#ids = new Int32Array(space.from.length);
    this.#bytesMax = stateBytesMax(this.#ids.length) + LABEL_BYTES_MAX;
  }

  /** Whether the search has moved its states to disk. */
  get isOn(): boolean {
    return this.memory.control[DISK.onDisk] === 1;
  }

  /** Returns whether the tables have reached `share` of their limit. */
  isFull(share = 1): boolean {
    const { roots, inner } = this.space.table;
    return (
      roots.idCount >= share * Math.min(this.#statesMax, roots.room) || inner.idCount >= share * inner.room
    );
  }

  /** Whether the disk has room for all states in memory. Their exact size is not known, so this uses STATE_BYTES. */
  get hasRoom(): boolean {
    return this.#storage.free() > SPARE_BYTES + STATE_BYTES * this.space.table.roots.idCount;
  }

  /** Updates this worker's copy of `#order` from shared memory. Call it before reading or writing files. */
  refresh(): void {
    this.#order = Int32Array.from(this.files.order.subarray(0, this.#ids.length));
  }

  /** Closes the open files, because a removed file uses disk space while it is open. */
  close(): void {
    this.#storage.close();
  }

  /** Removes all states from memory. Runs in the serial section. */
  empty(): void {
    const { roots, inner } = this.space.table;
    roots.clear();
    inner.clear();
    takeRange(this.memory, 0, 0);
  }

  /** Sorts the slots by their number of distinct values, fewest first, so that sorted states share long prefixes. */
  partsInOrder(): Int32Array {
    const { table } = this.space;
    const ids = this.#ids;
    const seen = Array.from(ids, () => new Set<number>());
    const step = Math.ceil(table.roots.idCount / STATES_LOOKED_AT);
    for (let state = 0; state < table.roots.idCount; state += step) {
      if (!table.has(state)) continue;
      table.load(state, ids);
      for (const [slot, part] of ids.entries()) seen[slot].add(part);
    }
    return Int32Array.from([...ids.keys()].sort((a, b) => seen[a].size - seen[b].size));
  }

  /**
   * Sorts and writes the wanted states of a range. Each worker first groups its share of the states by partition. The
   * groups overwrite the hash index of the state table, so that index must be rebuilt afterwards.
   */
  write(
    file: StateFile,
    from: number,
    to: number,
    isWanted: (state: number) => boolean,
    labelOf: (state: number) => number,
  ): void {
    const { rootIndex: groups, groupStarts } = this.memory;
    const { table } = this.space;
    const ids = this.#ids;
    const { size } = this.barrier;
    const { labelBytes } = file;
    this.#group(from, to, isWanted);
    this.#byPartition((partition, writer) => {
      const strings = this.#strings;
      strings.clear();
      for (let row = 0; row < size * (PARTITIONS + 1); row += PARTITIONS + 1)
        for (let n = groupStarts[row + partition]; n < groupStarts[row + partition + 1]; n++) {
          const state = groups[n];
          table.load(state, ids);
          const start = strings.room(this.#bytesMax);
          const end = encodeState(ids, this.#order, strings.bytes, start);
          strings.add(labelBytes === 0 ? end : putLabel(strings.bytes, end, labelOf(state), labelBytes));
        }
      strings.sort();
      const { bytes, starts, order, count } = strings;
      for (let n = 0; n < count; n++) writer.add(bytes, starts[order[n]], starts[order[n] + 1]);
    }, file);
  }

  #group(from: number, to: number, isWanted: (state: number) => boolean): void {
    const { rootIndex: groups, groupStarts } = this.memory;
    const { table } = this.space;
    const { rank, size } = this.barrier;
    const ids = this.#ids;
    const first = from + Math.floor(((to - from) * rank) / size);
    const end = from + Math.floor(((to - from) * (rank + 1)) / size);
    const partitions = new Uint8Array(end - first);
    const counts = new Int32Array(PARTITIONS);
    for (let state = first; state < end; state++) {
      let partition = NOT_WRITTEN;
      if (table.has(state) && isWanted(state)) {
        table.load(state, ids);
        partition = partitionOf(ids);
        counts[partition]++;
      }
      partitions[state - first] = partition;
    }
    const starts = groupStarts.subarray(rank * (PARTITIONS + 1), (rank + 1) * (PARTITIONS + 1));
    let at = first - from;
    for (let partition = 0; partition < PARTITIONS; partition++) {
      starts[partition] = at;
      at += counts[partition];
    }
    starts[PARTITIONS] = at;
    const places = starts.slice();
    for (let state = first; state < end; state++) {
      const partition = partitions[state - first];
      if (partition !== NOT_WRITTEN) groups[places[partition]++] = state;
    }
  }

  /** Writes a file with all workers together. Each worker calls `write` for the partitions that it claims. */
  #byPartition(write: (partition: number, writer: StateWriter) => void, file: StateFile): void {
    const { control } = this.memory;
    this.barrier.meet(() => {
      control[DISK.partition] = 0;
    });
    const writer = new StateWriter(this.#storage, file.nameOf(this.#worker), this.#bytesMax);
    for (;;) {
      const partition = Atomics.add(control, DISK.partition, 1);
      if (partition >= PARTITIONS) break;
      const { position } = writer;
      writer.beginSegment();
      write(partition, writer);
      file.put(partition, this.#worker, position, writer.position - position, writer.count);
    }
    writer.flush();
    this.barrier.meet(() => {});
  }

  /** Writes the states of `candidates` that are not in `known`. */
  merge(candidates: readonly StateFile[], known: readonly StateFile[], into: StateFile): void {
    this.#byPartition((partition, writer) => {
      const merged = new MergedStates([...this.#readers(candidates, partition).keys()], this.#bytesMax);
      const readers = [...this.#readers(known, partition).keys()];
      while (merged.next()) {
        const { bytes, length, shared } = merged;
        let isKnown = false;
        // Ask every reader, even after a hit. `has` is correct only if the reader was asked about the previous state.
        for (const reader of readers) if (reader.has(bytes, length, shared)) isKnown = true;
        if (!isKnown) writer.add(bytes, 0, length);
      }
    }, into);
  }

  /** Joins the chosen files into one. If a state occurs with several labels, only the smallest label is kept. */
  join(choose: () => readonly StateFile[]): void {
    this.barrier.meet(() => this.files.beginJoin(choose()));
    const files = this.files.joined;
    const into = this.files.all().at(-1)!;
    const { labelBytes, depthFirst } = into;
    this.#byPartition((partition, writer) => {
      const fileOf = this.#readers(files, partition);
      const merged = new MergedStates([...fileOf.keys()], this.#bytesMax);
      while (merged.next()) {
        const { bytes, length, shared, from } = merged;
        const file = fileOf.get(from!)!;
        const end = length - file.labelBytes;
        if (shared >= end) continue;
        const label = labelOf(from!, file.labelBytes) + (file.isMarked ? 0 : file.depthFirst - depthFirst);
        writer.add(bytes, 0, putLabel(bytes, end, label, labelBytes));
      }
    }, into);
  }

  /** Maps a new reader to each file that has states in the partition. */
  #readers(files: readonly StateFile[], partition: number): Map<SegmentReader, StateFile> {
    const some = files.filter((file) => file.countIn(partition) > 0);
    return new Map(some.map((file) => [this.#reader(file, partition), file]));
  }

  #reader(file: StateFile, partition: number): SegmentReader {
    return new SegmentReader(this.#storage, file.segment(partition), this.#bytesMax);
  }

  /** Whether the files selected for loading have any states left. */
  get hasSource(): boolean {
    return this.files.sources.some(({ left }) => left > 0);
  }

  /** Prepares `take` to add states after those in memory, and returns its phase. Runs in the serial section. */
  beginTaking(): PhaseId {
    const { control } = this.memory;
    control[DISK.partition] = 0;
    control[CONTROL.levelStart] = this.space.table.roots.idCount;
    return PHASE.take;
  }

  /**
   * Loads states until the sources are empty, `share` of the tables is full, or the workers must pause. `markOf`
   * returns the mark for a state with a given label, or NOT_WANTED.
   */
  take(share: number, markOf: (file: StateFile, label: number) => number): void {
    const { control, marks } = this.memory;
    const { table } = this.space;
    const ids = this.#ids;
    const { sources } = this.files;
    for (;;) {
      const at = Atomics.add(control, DISK.partition, 1);
      const file = sources[Math.floor(at / PARTITIONS)];
      if (file === undefined) return;
      const partition = at % PARTITIONS;
      const before = file.takenFrom(partition);
      if (before === file.countIn(partition)) continue;
      const reader = this.#reader(file, partition);
      const { labelBytes } = file;
      let taken = 0;
      while (reader.next()) {
        if (taken++ < before) continue;
        const mark = markOf(file, labelOf(reader, labelBytes));
        if (mark === NOT_WANTED) continue;
        decodeState(reader.bytes, this.#order, 0, ids);
        const state = table.insert(ids);
        if (state < 0) throw new Error("bug in dscheck: no memory is reserved for a state read from disk");
        marks[state] = mark;
        if (++this.#takenCount % LOOK_EVERY === 0 && this.#mustPause(share)) break;
      }
      file.setTaken(partition, taken);
      if (Atomics.load(control, CONTROL.pause) !== 0) return;
    }
  }

  /** Loads states of the current level, until SOURCE_SHARE of the tables is full. */
  takeLevel(): void {
    const depth = this.memory.control[CONTROL.depth];
    this.take(SOURCE_SHARE, (file, label) => (file.depthFirst + label === depth ? 0 : NOT_WANTED));
  }

  #mustPause(share: number): boolean {
    const { control } = this.memory;
    const { roots, inner } = this.space.table;
    if (roots.wantsGrowth || inner.wantsGrowth || this.isFull(share))
      Atomics.store(control, CONTROL.pause, 1);
    return Atomics.load(control, CONTROL.pause) !== 0;
  }

  /** Returns whether `take` must continue. Runs in the serial section. */
  mustTakeMore(share: number): boolean {
    this.memory.control[DISK.partition] = 0;
    return this.hasSource && !this.isFull(share);
  }

  /** Returns the label of a state, or -1 if none of the files has the state. Runs in the serial section. */
  find(ids: Int32Array, files: readonly StateFile[]): number {
    this.refresh();
    const bytes = new Uint8Array(this.#bytesMax);
    const length = encodeState(ids, this.#order, bytes, 0);
    const partition = partitionOf(ids);
    for (const [reader, file] of this.#readers(files, partition))
      if (reader.has(bytes, length, 0)) return labelOf(reader, file.labelBytes);
    return -1;
  }

  /**
   * Yields up to `count` states of a level. Partitions are by hash, so the first states read are a random sample. Runs
   * in the serial section.
   */
  *statesAt(depth: number, count: number): Iterable<Int32Array> {
    const files = this.files.ofLevel(depth);
    let left = count;
    this.refresh();
    const ids = new Int32Array(this.#ids.length);
    for (let partition = 0; partition < PARTITIONS; partition++)
      for (const [reader, file] of this.#readers(files, partition))
        while (reader.next()) {
          if (file.depthFirst + labelOf(reader, file.labelBytes) !== depth) continue;
          if (left-- <= 0) return;
          decodeState(reader.bytes, this.#order, 0, ids);
          yield ids;
        }
  }
}

function putLabel(bytes: Uint8Array, at: number, label: number, byteCount: number): number {
  for (let n = 0; n < byteCount; n++) bytes[at + n] = label >>> (8 * (byteCount - 1 - n));
  return at + byteCount;
}

/** Returns the label of the state that was read last; 0 if the file has no labels. */
function labelOf({ bytes, length }: SegmentReader, byteCount: number): number {
  let label = 0;
  for (let at = length - byteCount; at < length; at++) label = label * 256 + bytes[at];
  return label;
}
