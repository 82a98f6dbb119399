/**
 * Marks of states on disk: all shortest ways to a finding, as in marking.ts, where there may be more of them than memory holds.
 *
 * A level is taken into memory a part at a time, behind marked states of the next level, as many as have room: the base. Each
 * part is expanded with each base. What becomes marked is written with its marks, and is the base for the level before.
 */
import type { StateSpace } from "../../engine/state-space.ts";
import { CONTROL, type SharedMemory } from "../../engine/store/memory.ts";
import { takeRange } from "../bfs/levels.ts";
import { PHASE, type PhaseId } from "../phase.ts";
import { SOURCE_SHARE } from "./disk-search.ts";
import { type DiskStates, NOT_WANTED } from "./disk-states.ts";
import { HOLDS, type StateFile } from "./state-files.ts";

const BASE_SHARE = SOURCE_SHARE / 2;

/** So many files of marks are made into one. */
const FILES_JOINED = 16;

/** A label has a mark, and the depth in its lower bits. */
const MARK = 2 ** 24;

export class DiskMarks {
  readonly #disk: DiskStates;
  readonly #memory: SharedMemory;
  readonly #space: StateSpace;

  constructor(disk: DiskStates) {
    this.#disk = disk;
    this.#space = disk.space;
    this.#memory = disk.memory;
  }

  /** The marked states of a level that is done, or the parts of one that is not. */
  #markedAt(depth: number): StateFile[] {
    return this.#disk.files
      .all(HOLDS.marks)
      .filter((file) => file.depthFirst === depth && file.depthLast === depth);
  }

  get #depth(): number {
    return this.#memory.control[CONTROL.depth];
  }

  // --- serial: each gives the phase that follows -------------------------------------------------------

  /** Begins with the level that shows the finding, and with no marks. */
  begin(depth: number): PhaseId {
    const { files } = this.#disk;
    for (const file of files.all(HOLDS.marks)) files.forget(file);
    this.#memory.control[CONTROL.depth] = depth;
    return this.#nextBase();
  }

  #nextBase(): PhaseId {
    const { files } = this.#disk;
    this.#disk.empty();
    for (const file of files.sources) file.stopAsSource();
    const [above] = this.#markedAt(this.#depth + 1);
    if (above === undefined) return this.#firstPart();
    above.resumeAsSource();
    this.#disk.beginTaking();
    return PHASE.take;
  }

  /** Memory has the base: the first states of the level come behind it. */
  #firstPart(): PhaseId {
    const { files } = this.#disk;
    const depth = this.#depth;
    const { roots, inner } = this.#space.table;
    files.base = [roots.idCount, inner.idCount];
    for (const file of files.sources) file.stopAsSource();
    for (const file of files.ofLevel(depth)) file.startAsSource();
    this.#disk.beginTaking();
    return PHASE.take;
  }

  afterJoin(): PhaseId | null {
    this.#disk.files.endJoin();
    return this.#continue();
  }

  get #takesBase(): boolean {
    return this.#disk.files.sources.some(({ isMarked }) => isMarked);
  }

  afterTake(): PhaseId {
    const isBase = this.#takesBase;
    if (this.#disk.mustTakeMore(isBase ? BASE_SHARE : SOURCE_SHARE)) return PHASE.take;
    if (isBase) return this.#firstPart();
    takeRange(this.#memory, this.#memory.control[CONTROL.levelStart], this.#space.table.roots.idCount);
    return PHASE.mark;
  }

  afterWrite(): PhaseId | null {
    return this.#markedAt(this.#depth).length >= FILES_JOINED ? PHASE.join : this.#continue();
  }

  #continue(): PhaseId | null {
    const { roots, inner } = this.#space.table;
    const [rootCount, innerCount] = this.#disk.files.base;
    if (this.#disk.hasSource) {
      roots.truncate(rootCount);
      inner.truncate(innerCount);
      this.#disk.beginTaking();
      return PHASE.take;
    }
    if (this.#markedAt(this.#depth + 1).some(({ left }) => left > 0)) return this.#nextBase();
    return this.#nextLevel();
  }

  #nextLevel(): PhaseId | null {
    if (this.filesToJoin().length > 0) return PHASE.join;
    const depth = this.#depth;
    if (depth === 0) return null;
    this.#memory.control[CONTROL.depth] = depth - 1;
    return this.#nextBase();
  }

  /** The parts of a level, or those of all before it. */
  filesToJoin(): StateFile[] {
    const parts = this.#markedAt(this.#depth);
    if (parts.length > 1) return parts;
    const others = this.#disk.files.all(HOLDS.marks).filter(({ number }) => number !== parts[0]?.number);
    return others.length >= FILES_JOINED ? others : [];
  }

  // --- for the workers ---------------------------------------------------------------------------------

  take(): void {
    const depth = this.#depth;
    if (this.#takesBase) this.#disk.take(BASE_SHARE, (_, label) => Math.floor(label / MARK));
    else this.#disk.take(SOURCE_SHARE, (file, label) => (file.depthFirst + label === depth ? 0 : NOT_WANTED));
  }

  /** Writes what became marked. */
  write(): void {
    const { control, marks } = this.#memory;
    const { files } = this.#disk;
    const depth = this.#depth;
    this.#disk.barrier.meet(() => void files.add(HOLDS.marks, depth, depth));
    this.#disk.write(
      files.all().at(-1)!,
      control[CONTROL.levelStart],
      control[CONTROL.levelEnd],
      (state) => marks[state] !== 0,
      (state) => marks[state] * MARK + depth,
    );
  }

  // --- when all levels are marked ------------------------------------------------------------------------

  /** The mark of a state that is so deep, or 0. Serial. */
  markOf(ids: Int32Array, depth: number): number {
    const { canonicalizer } = this.#space;
    const { ids: representative } = canonicalizer.represented(ids, this.#memory.arena);
    const label = this.#disk.find(representative, this.#disk.files.all(HOLDS.marks));
    return label >= 0 && label % MARK === depth ? Math.floor(label / MARK) : 0;
  }
}
