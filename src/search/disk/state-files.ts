/**
 * Which state files there are, what they hold, and where each partition of them stands: known to all workers.
 *
 * A file is written by all workers at the same time, each into one of its own, and is sorted partition by partition. What
 * changes here is changed in serial sections, but for what concerns one partition, which one worker has at a time. All of it
 * is numbers in shared memory, so that a savepoint can copy it (src/engine/store/savepoint.ts).
 */
import type { SharedMemory } from "../../engine/store/memory.ts";
import { PARTITIONS } from "./state-bytes.ts";
import type { Segment } from "./state-reader.ts";

export const HOLDS = {
  /** States that are known, of one level or of several. */
  states: 1,
  /** Successors of the level that is expanded; some may be known. */
  candidates: 2,
  /** States of the level that were taken into memory, and not expanded. */
  rest: 3,
  /** Marked states; see disk-marks.ts. */
  marks: 4,
} as const;
type Holds = (typeof HOLDS)[keyof typeof HOLDS];
const HOLD_NAMES = Object.keys(HOLDS) as readonly (keyof typeof HOLDS)[];

/** A state file as a checkpoint describes it. `partitions`: of each the numbers in SEGMENT. */
export interface CheckpointStateFile {
  readonly number: number;
  readonly holds: keyof typeof HOLDS;
  readonly depthFirst: number;
  readonly depthLast: number;
  readonly isSource: boolean;
  readonly isJoined: boolean;
  readonly partitions: readonly (readonly number[])[];
}

/** `last`: the greatest number that a file has had. `order`: see DiskStates.partsInOrder. */
export interface CheckpointFiles {
  readonly last: number;
  readonly order: readonly number[];
  readonly files: readonly CheckpointStateFile[];
}

/** Before the files: the number of the next, and how much the tables have of the base; see disk-marks.ts. */
const HEADER = { next: 0, rootCount: 1, innerCount: 2, end: 8 } as const;

const MARK_BYTES = 4;
export const LABEL_BYTES_MAX = 4;

/** `number`: 0 where there is none. `isSource`: states are taken from it into memory. `isJoined`: into another file. */
const FILE = {
  number: 0,
  holds: 1,
  depthFirst: 2,
  depthLast: 3,
  isSource: 4,
  isJoined: 5,
  segments: 8,
} as const;

/** `taken`: states that were taken into memory. */
const SEGMENT = { writer: 0, position: 1, byteCount: 2, count: 3, taken: 4, end: 5 } as const;

const FILE_NUMBERS = FILE.segments + PARTITIONS * SEGMENT.end;

/** Files at a time. */
const FILES_MAX = 64;

const NAME = /^sorted-(\d+)-\d+\.bin$/;

/** The number of the state file that something is a part of, by its name; null for other names. */
export function numberInName(name: string): number | null {
  const found = NAME.exec(name);
  return found === null ? null : Number(found[1]);
}

export class StateFile {
  readonly #numbers: Float64Array;

  constructor(numbers: Float64Array) {
    this.#numbers = numbers;
  }

  get stored(): CheckpointStateFile {
    const { number, depthFirst, depthLast, isSource, isJoined } = this;
    const holds = HOLD_NAMES.find((name) => HOLDS[name] === this.holds)!;
    const partitions = Array.from({ length: PARTITIONS }, (_, partition) => {
      const at = this.#at(partition);
      return [...this.#numbers.subarray(at, at + SEGMENT.end)];
    });
    return { number, holds, depthFirst, depthLast, isSource, isJoined, partitions };
  }

  restore(stored: CheckpointStateFile): void {
    const { number, holds, depthFirst, depthLast, isSource, isJoined, partitions } = stored;
    this.#numbers.fill(0);
    this.#numbers.set([number, HOLDS[holds], depthFirst, depthLast, isSource ? 1 : 0, isJoined ? 1 : 0]);
    for (const [partition, numbers] of partitions.entries()) this.#numbers.set(numbers, this.#at(partition));
  }

  get number(): number {
    return this.#numbers[FILE.number];
  }

  get holds(): Holds {
    return this.#numbers[FILE.holds] as Holds;
  }

  get depthFirst(): number {
    return this.#numbers[FILE.depthFirst];
  }

  get depthLast(): number {
    return this.#numbers[FILE.depthLast];
  }

  get isMarked(): boolean {
    return this.holds === HOLDS.marks;
  }

  /** Bytes behind each state: its mark, or how much deeper it is than the first. */
  get labelBytes(): number {
    if (this.isMarked) return MARK_BYTES;
    const span = this.depthLast - this.depthFirst;
    return span === 0 ? 0 : span < 2 ** 8 ? 1 : span < 2 ** 16 ? 2 : 3;
  }

  get isSource(): boolean {
    return this.#numbers[FILE.isSource] === 1;
  }

  resumeAsSource(): void {
    this.#numbers[FILE.isSource] = 1;
  }

  /** From the beginning of each partition. */
  startAsSource(): void {
    this.resumeAsSource();
    for (let partition = 0; partition < PARTITIONS; partition++) this.setTaken(partition, 0);
  }

  stopAsSource(): void {
    this.#numbers[FILE.isSource] = 0;
  }

  get isJoined(): boolean {
    return this.#numbers[FILE.isJoined] === 1;
  }

  markJoined(): void {
    this.#numbers[FILE.isJoined] = 1;
  }

  /** The name of what a worker writes of it. */
  nameOf(writer: number): string {
    return `sorted-${this.number}-${writer}.bin`;
  }

  #at(partition: number): number {
    return FILE.segments + partition * SEGMENT.end;
  }

  segment(partition: number): Segment {
    const at = this.#at(partition);
    const numbers = this.#numbers;
    return {
      file: this.nameOf(numbers[at + SEGMENT.writer]),
      position: numbers[at + SEGMENT.position],
      byteCount: numbers[at + SEGMENT.byteCount],
    };
  }

  put(partition: number, writer: number, position: number, byteCount: number, count: number): void {
    this.#numbers.set([writer, position, byteCount, count, 0], this.#at(partition));
  }

  countIn(partition: number): number {
    return this.#numbers[this.#at(partition) + SEGMENT.count];
  }

  takenFrom(partition: number): number {
    return this.#numbers[this.#at(partition) + SEGMENT.taken];
  }

  setTaken(partition: number, taken: number): void {
    this.#numbers[this.#at(partition) + SEGMENT.taken] = taken;
  }

  #sum(field: number): number {
    let sum = 0;
    for (let partition = 0; partition < PARTITIONS; partition++)
      sum += this.#numbers[this.#at(partition) + field];
    return sum;
  }

  get count(): number {
    return this.#sum(SEGMENT.count);
  }

  get byteCount(): number {
    return this.#sum(SEGMENT.byteCount);
  }

  /** States that were not taken into memory yet. */
  get left(): number {
    return this.count - this.#sum(SEGMENT.taken);
  }
}

export class StateFiles {
  readonly #numbers: Float64Array;

  constructor({ files }: Pick<SharedMemory, "files">) {
    this.#numbers = new Float64Array(files.buffer, files.byteOffset, Math.floor(files.length / 2));
  }

  /** The words that they take, for states of so many parts. */
  static words(slotCount: number): number {
    return 2 * (HEADER.end + FILES_MAX * FILE_NUMBERS + slotCount);
  }

  /** The order in which all files have the parts of a state. */
  get order(): Int32Array {
    return Int32Array.from(this.#order);
  }

  set order(order: Int32Array) {
    this.#order.set(order);
  }

  get #order(): Float64Array {
    return this.#numbers.subarray(HEADER.end + FILES_MAX * FILE_NUMBERS);
  }

  /** Files have numbers below this one. */
  get next(): number {
    return this.#numbers[HEADER.next];
  }

  #place(at: number): Float64Array {
    const start = HEADER.end + at * FILE_NUMBERS;
    return this.#numbers.subarray(start, start + FILE_NUMBERS);
  }

  /** All files, or those that hold something, the oldest first. */
  all(holds?: Holds): StateFile[] {
    const found: StateFile[] = [];
    for (let at = 0; at < FILES_MAX; at++) {
      const file = new StateFile(this.#place(at));
      if (file.number > 0 && (holds === undefined || file.holds === holds)) found.push(file);
    }
    return found.sort((a, b) => a.number - b.number);
  }

  ofLevel(depth: number): StateFile[] {
    return this.all(HOLDS.states).filter((file) => file.depthFirst <= depth && depth <= file.depthLast);
  }

  /** Those from which states are taken into memory, what was there before first. */
  get sources(): StateFile[] {
    return this.all()
      .filter(({ isSource }) => isSource)
      .sort((a, b) => b.holds - a.holds);
  }

  /** Serial: a file with nothing in it. */
  add(holds: Holds, depthFirst: number, depthLast: number): StateFile {
    for (let at = 0; at < FILES_MAX; at++) {
      const place = this.#place(at);
      if (place[FILE.number] !== 0) continue;
      place.fill(0);
      place.set([++this.#numbers[HEADER.next], holds, depthFirst, depthLast]);
      return new StateFile(place);
    }
    throw new Error("there are too many state files");
  }

  /** Serial: nothing is read from a file any more. It is there until no checkpoint names it. */
  forget(file: StateFile): void {
    for (let at = 0; at < FILES_MAX; at++)
      if (this.#place(at)[FILE.number] === file.number) return void this.#place(at).fill(0);
  }

  get base(): readonly [rootCount: number, innerCount: number] {
    return [this.#numbers[HEADER.rootCount], this.#numbers[HEADER.innerCount]];
  }

  set base([rootCount, innerCount]: readonly [number, number]) {
    this.#numbers[HEADER.rootCount] = rootCount;
    this.#numbers[HEADER.innerCount] = innerCount;
  }

  /** Serial: some files are to be made into a new one, which is the last of all. */
  beginJoin(files: readonly StateFile[]): void {
    for (const file of files) file.markJoined();
    this.add(
      files[0].holds,
      Math.min(...files.map(({ depthFirst }) => depthFirst)),
      Math.max(...files.map(({ depthLast }) => depthLast)),
    );
  }

  get joined(): StateFile[] {
    return this.all().filter(({ isJoined }) => isJoined);
  }

  /** Serial. */
  endJoin(): void {
    for (const file of this.joined) this.forget(file);
  }

  /** Serial, before the search: numbers up to this one belong to files of another. */
  beginAfter(number: number): void {
    this.#numbers[HEADER.next] = number;
  }

  /**
   * What another process needs to know of the files in a copy that a savepoint has made. `slotCount`: of how many parts a
   * state consists.
   */
  static storedIn(files: Int32Array, slotCount: number): CheckpointFiles {
    const copy = new StateFiles({ files: files.slice() });
    return {
      last: copy.next,
      order: [...copy.#order.subarray(0, slotCount)],
      files: copy.all().map((file) => file.stored),
    };
  }

  /** Serial, before the search: the files of another process are there. */
  restore({ last, order, files }: CheckpointFiles): void {
    this.beginAfter(last);
    this.#order.set(order);
    for (const [at, file] of files.entries()) new StateFile(this.#place(at)).restore(file);
  }

  /** Numbers of the files in a copy that a savepoint has made, and of the next. */
  static namedIn(files: Int32Array): { readonly numbers: ReadonlySet<number>; readonly next: number } {
    const copy = new StateFiles({ files: files.slice() });
    return { numbers: new Set(copy.all().map(({ number }) => number)), next: copy.next + 1 };
  }
}
