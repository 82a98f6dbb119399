/**
 * The same breadth-first search with its states on disk: memory has a part of the level that is expanded, and successors.
 *
 * When the tables are full, or that part is used up, all successors are written to disk, sorted, and the tables are emptied.
 * When nothing is left of the level, they are merged with all states that are known (delayed duplicate detection): what is
 * in none of the files is the next level. Every file is read in sequence alone. States are sorted in partitions by a hash of
 * their parts, which workers take one after the other.
 *
 * Values of variables, and what is remembered of transitions, stay in memory: there are far fewer of them.
 */
import type { StateSpace } from "../../engine/state-space.ts";
import { CONTROL, type SharedMemory, STATS } from "../../engine/store/memory.ts";
import { BFS } from "../bfs/control.ts";
import { takeRange } from "../bfs/levels.ts";
import { CHECKPOINT } from "../checkpoint/control.ts";
import { PHASE, type PhaseId } from "../phase.ts";
import { DISK } from "./control.ts";
import { type DiskStates, NOT_WANTED } from "./disk-states.ts";
import { HOLDS, type StateFile } from "./state-files.ts";

/** At most so much of the tables is filled with states that are to be expanded; the rest is for their successors. */
export const SOURCE_SHARE = 0.35;

/** So many files of successors, or of known states, are made into one: each costs time with every state that is looked for. */
const FILES_JOINED = 16;

/** Marks states of the level that were put off. */
const DEFERRED = 1;

export class DiskSearch {
  readonly #disk: DiskStates;
  readonly #memory: SharedMemory;
  readonly #space: StateSpace;

  constructor(disk: DiskStates) {
    this.#disk = disk;
    this.#space = disk.space;
    this.#memory = disk.memory;
  }

  /** Serial: whether what is in memory must be written before the search goes on. */
  mustWrite(isLevelDone: boolean): boolean {
    const { control } = this.#memory;
    if (!this.#disk.isOn) return this.#disk.isFull();
    return isLevelDone || this.#disk.isFull() || control[CHECKPOINT.savepointWanted] !== 0;
  }

  /** Chooses the next phase when memory holds no states. Runs in the serial section. */
  nextPhase(): PhaseId {
    if (this.filesToJoin().length > 0) return PHASE.join;
    if (!this.#disk.hasSource) return PHASE.merge;
    this.#disk.beginTaking();
    return PHASE.take;
  }

  /** Writes all that files do not have yet: known states the first time, states that were not expanded, successors. */
  write(): void {
    const { control, levels, marks } = this.#memory;
    const { postponed, table } = this.#space;
    const disk = this.#disk;
    const { files } = disk;
    const start = control[CONTROL.levelStart];
    const next = control[CONTROL.levelNext];
    const end = control[CONTROL.levelEnd];
    const depth = control[CONTROL.depth];
    const { rank, size } = this.#disk.barrier;
    const before = files.next;
    const count = end - start;
    marks.fill(0, start + Math.floor((count * rank) / size), start + Math.floor((count * (rank + 1)) / size));
    this.#disk.barrier.meet(() => {});
    for (const given of postponed.splice(0)) marks[given < 0 ? ~given : given] = DEFERRED;
    this.#disk.barrier.meet(() => {
      const hasRest = next < end || marks.subarray(start, end).includes(DEFERRED);
      if (!disk.isOn) {
        files.order = disk.partsInOrder();
        files.add(HOLDS.states, 0, depth);
      }
      if (hasRest) files.add(HOLDS.rest, depth, depth).startAsSource();
      if (table.roots.idCount > end) files.add(HOLDS.candidates, depth + 1, depth + 1);
    });
    disk.refresh();
    const made = files.all().filter(({ number }) => number > before);
    for (const file of made) {
      if (file.holds === HOLDS.rest)
        disk.write(file, start, end, (state) => state >= next || marks[state] === DEFERRED, noLabel);
      else if (file.holds === HOLDS.candidates)
        disk.write(file, end, table.roots.idCount, () => true, noLabel);
      else {
        let level = 0;
        const depthOf = (state: number): number => {
          while (level > 0 && state < levels[2 * level]) level--;
          while (level < depth && state >= levels[2 * level + 2]) level++;
          return level;
        };
        disk.write(file, 0, end, () => true, depthOf);
      }
    }
  }

  /** Serial, when all is written: the tables are emptied. */
  afterWrite(): void {
    const { control, stats, statsStride } = this.#memory;
    const { files } = this.#disk;
    if (!this.#disk.isOn) {
      control[DISK.onDisk] = 1;
      control[BFS.statesMax] = 0;
      // From now on a state is counted when it is known to be new.
      for (let row = STATS.distinct; row < stats.length; row += statsStride) stats[row] = 0;
      stats[STATS.distinct] = control[BFS.storedBefore];
    }
    for (const file of files.all(HOLDS.rest)) if (file.left === 0) files.forget(file);
    control[CHECKPOINT.savepointWanted] = 0;
    this.#disk.empty();
  }

  // --- merging ---------------------------------------------------------------------------------------

  /** Makes the next level of what is in no file. */
  merge(): void {
    const { files } = this.#disk;
    const depth = this.#memory.control[CONTROL.depth] + 1;
    this.#disk.barrier.meet(() => void files.add(HOLDS.states, depth, depth));
    const known = files.all(HOLDS.states);
    const level = known.pop()!;
    this.#disk.merge(files.all(HOLDS.candidates), known, level);
  }

  /** Serial: the next level is known. */
  afterMerge(): void {
    const { files } = this.#disk;
    for (const file of files.all(HOLDS.candidates)) files.forget(file);
    for (const file of files.sources) file.stopAsSource();
    const level = files.all(HOLDS.states).at(-1)!;
    this.#memory.stats[STATS.distinct] += level.count;
    level.startAsSource();
  }

  /** Files that should be one. */
  filesToJoin(): StateFile[] {
    const candidates = this.#disk.files.all(HOLDS.candidates);
    if (candidates.length >= FILES_JOINED) return candidates;
    const known = this.#disk.files.all(HOLDS.states).filter(({ isSource }) => !isSource);
    if (known.length < FILES_JOINED) return [];
    // The small ones, so that a state is not written again too often.
    const files = known.sort((a, b) => a.count - b.count);
    let sum = 0;
    let end = 0;
    while (end < files.length && (end < FILES_JOINED / 2 || files[end].count <= sum))
      sum += files[end++].count;
    return files.slice(0, end);
  }

  /** Loads states of the current level into memory. */
  take(): void {
    const { control } = this.#memory;
    this.#disk.take(SOURCE_SHARE, (file, label) =>
      file.depthFirst + label === control[CONTROL.depth] ? 0 : NOT_WANTED,
    );
  }

  /** Serial: whether more is to be taken. If not, what was taken is the range to be expanded. */
  mustTakeMore(): boolean {
    if (this.#disk.mustTakeMore(SOURCE_SHARE)) return true;
    takeRange(this.#memory, 0, this.#space.table.roots.idCount);
    return false;
  }

  // --- what is known ---------------------------------------------------------------------------------

  /** States of a level: all, or the first so many, which a hash has chosen. */
  *statesAt(depth: number, count: number): Iterable<Int32Array> {
    const files = this.#disk.files.ofLevel(depth);
    let left = count;
    for (const ids of this.#disk.statesIn(files, (file, label) => file.depthFirst + label === depth)) {
      if (left-- <= 0) return;
      yield ids;
    }
  }

  /** Bytes of the states that are known. */
  get byteCount(): number {
    return this.#disk.files.all(HOLDS.states).reduce((sum, { byteCount }) => sum + byteCount, 0);
  }
}

function noLabel(): number {
  return 0;
}
