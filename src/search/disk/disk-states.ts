/**
 * States on their way between memory and disk, and back. All workers do the same at the same time, each with other partitions.
 *
 * With the states of some files a label is written, behind each: how deep it is, or what marks it.
 */
import type { StateSpace } from "../../engine/state-space.ts";
import type { Barrier } from "../../engine/store/barrier.ts";
import { CONTROL, type SharedMemory } from "../../engine/store/memory.ts";
import { takeRange } from "../bfs/levels.ts";
import { ByteStrings } from "./byte-strings.ts";
import { DISK } from "./control.ts";
import { MergedStates } from "./merged-states.ts";
import { decodeState, encodeState, PARTITIONS, partitionOf, stateBytesMax } from "./state-bytes.ts";
import { LABEL_BYTES_MAX, type StateFile, StateFiles } from "./state-files.ts";
import { StateReader } from "./state-reader.ts";
import { StateWriter } from "./state-writer.ts";
import type { Storage } from "./storage.ts";

/** A worker looks whether it must pause after so many states that it takes into memory. */
const LOOK_EVERY = 16;

/** Room for the rest: values of variables, what is read of them, and other programs. */
export const SPARE_BYTES = 2 ** 26;

/** What a state takes on disk, where there are many of them. */
const STATE_BYTES = 24;

/** In place of the partition of a state that is not written. */
const NOT_WRITTEN = 255;

/** To see how different the parts are at each location. */
const STATES_LOOKED_AT = 2 ** 14;

/** In place of a mark: a state is not wanted in memory. */
export const NOT_WANTED = -1;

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
  /** States in memory, at most, if less than there is room for. */
  readonly #statesMax: number;
  /** In which files have the parts of a state; see partsInOrder. */
  #order: Int32Array = new Int32Array(0);
  /** States that this worker has taken into memory. */
  #takenCount = 0;

  constructor(
    space: StateSpace,
    memory: SharedMemory,
    barrier: Barrier,
    storage: Storage,
    options: { readonly worker: number; readonly statesMax: number },
  ) {
    this.space = space;
    this.memory = memory;
    this.barrier = barrier;
    this.#storage = storage;
    this.#worker = options.worker;
    this.#statesMax = options.statesMax;
    this.files = new StateFiles(memory);
    this.#ids = new Int32Array(space.from.length);
    this.#bytesMax = stateBytesMax(this.#ids.length) + LABEL_BYTES_MAX;
  }

  /** Whether states are on disk. */
  get isOn(): boolean {
    return this.memory.control[DISK.onDisk] === 1;
  }

  /** Whether the tables hold as much as they should, or a share of it. */
  isFull(share = 1): boolean {
    const { roots, inner } = this.space.table;
    return (
      roots.idCount >= share * Math.min(this.#statesMax, roots.room) || inner.idCount >= share * inner.room
    );
  }

  /** Whether there is room on disk for all states in memory. Of how many bytes one takes only the most is known. */
  get hasRoom(): boolean {
    return this.#storage.free() > SPARE_BYTES + STATE_BYTES * this.space.table.roots.idCount;
  }

  /** Before files are read or written. */
  refresh(): void {
    this.#order = this.files.order.subarray(0, this.#ids.length);
  }

  /** A file that was removed takes room for as long as it is open. */
  close(): void {
    this.#storage.close();
  }

  /** Serial: memory has no states any more. */
  empty(): void {
    const { roots, inner } = this.space.table;
    roots.clear();
    inner.clear();
    takeRange(this.memory, 0, 0);
  }

  // --- writing ---------------------------------------------------------------------------------------

  /**
   * Which part of a state comes first: where there are few, so that states that follow each other have much in common, and
   * take less room.
   */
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
   * Writes stored states of a range, sorted. They are grouped by partition first, each worker a share of them: the index of
   * the states, which is made anew afterwards, has room for the groups.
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

  /** Groups a worker's share of a range by partition. */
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

  /** Has each partition of a file written by one of the workers, which all do this together. */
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

  // --- merging ---------------------------------------------------------------------------------------

  /** Writes the states of some files that are in none of others. */
  merge(candidates: readonly StateFile[], known: readonly StateFile[], into: StateFile): void {
    this.#byPartition((partition, writer) => {
      const merged = new MergedStates(this.#readers(candidates, partition), this.#bytesMax);
      const readers = this.#readers(known, partition);
      while (merged.next()) {
        const { bytes, length, shared } = merged;
        let isKnown = false;
        // All are asked, as each finds its way from what it was asked before.
        for (const reader of readers) if (reader.has(bytes, length, shared)) isKnown = true;
        if (!isKnown) writer.add(bytes, 0, length);
      }
    }, into);
  }

  /** Makes one file of several. Of a state that has several labels the least is kept. */
  join(choose: () => readonly StateFile[]): void {
    this.barrier.meet(() => this.files.beginJoin(choose()));
    const files = this.files.joined;
    const into = this.files.all().at(-1)!;
    const { labelBytes, depthFirst } = into;
    this.#byPartition((partition, writer) => {
      const fileOf = new Map(
        files
          .filter((file) => file.countIn(partition) > 0)
          .map((file) => [this.#reader(file, partition), file] as const),
      );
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

  #readers(files: readonly StateFile[], partition: number): StateReader[] {
    return files.filter((file) => file.countIn(partition) > 0).map((file) => this.#reader(file, partition));
  }

  #reader(file: StateFile, partition: number): StateReader {
    return new StateReader(this.#storage, file.segment(partition), this.#bytesMax);
  }

  // --- taking states into memory -----------------------------------------------------------------------

  /** Whether there are states to take into memory. */
  get hasSource(): boolean {
    return this.files.sources.some(({ left }) => left > 0);
  }

  /** Serial: what is taken comes behind what memory has. */
  beginTaking(): void {
    const { control } = this.memory;
    control[DISK.partition] = 0;
    control[CONTROL.levelStart] = this.space.table.roots.idCount;
  }

  /**
   * Takes states into memory until there are no more, or a share of the tables is full, or all must meet. `markOf`: what a state
   * is marked with, by its label, or NOT_WANTED.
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
        if (state < 0) throw new Error("a state from disk does not fit the tables");
        marks[state] = mark;
        if (++this.#takenCount % LOOK_EVERY === 0 && this.#mustPause(share)) break;
      }
      file.setTaken(partition, taken);
      if (Atomics.load(control, CONTROL.pause) !== 0) return;
    }
  }

  #mustPause(share: number): boolean {
    const { control } = this.memory;
    const { roots, inner } = this.space.table;
    if (roots.wantsGrowth || inner.wantsGrowth || this.isFull(share))
      Atomics.store(control, CONTROL.pause, 1);
    return Atomics.load(control, CONTROL.pause) !== 0;
  }

  /** Serial: whether `take` is to go on. */
  mustTakeMore(share: number): boolean {
    this.memory.control[DISK.partition] = 0;
    return this.hasSource && !this.isFull(share);
  }

  // --- looking into files ------------------------------------------------------------------------------

  /** The label of a state in one of the files, or -1. Serial. */
  find(ids: Int32Array, files: readonly StateFile[]): number {
    this.refresh();
    const bytes = new Uint8Array(this.#bytesMax);
    const length = encodeState(ids, this.#order, bytes, 0);
    const partition = partitionOf(ids);
    for (const file of files) {
      if (file.countIn(partition) === 0) continue;
      const reader = this.#reader(file, partition);
      if (reader.has(bytes, length, 0)) return labelOf(reader, file.labelBytes);
    }
    return -1;
  }

  /** The states in some files whose label is wanted, by their parts. Serial. */
  *statesIn(
    files: readonly StateFile[],
    isWanted: (file: StateFile, label: number) => boolean,
  ): Iterable<Int32Array> {
    this.refresh();
    const ids = new Int32Array(this.#ids.length);
    for (let partition = 0; partition < PARTITIONS; partition++)
      for (const file of files) {
        if (file.countIn(partition) === 0) continue;
        const reader = this.#reader(file, partition);
        while (reader.next()) {
          if (!isWanted(file, labelOf(reader, file.labelBytes))) continue;
          decodeState(reader.bytes, this.#order, 0, ids);
          yield ids;
        }
      }
  }
}

function putLabel(bytes: Uint8Array, at: number, label: number, byteCount: number): number {
  for (let n = 0; n < byteCount; n++) bytes[at + n] = label >>> (8 * (byteCount - 1 - n));
  return at + byteCount;
}

/** The label behind the state that was read last; 0 without one. */
function labelOf({ bytes, length }: StateReader, byteCount: number): number {
  let label = 0;
  for (let at = length - byteCount; at < length; at++) label = label * 256 + bytes[at];
  return label;
}
