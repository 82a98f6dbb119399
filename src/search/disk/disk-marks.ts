/**
 * Marks all shortest paths to a finding, like trace/marking.ts, when the states do not fit in memory.
 *
 * Level d is marked from the marked states of level d + 1. Memory holds as many of those states as fit, called the
 * "base", and a portion of level d. Every portion is expanded against every base. A state of the portion is marked if
 * it has a successor in the base. The marked states are written to files, which supply the bases for level d - 1.
 *
 * The functions that return the next phase run in the serial section. They return null when all levels are marked.
 */
import { CONTROL } from "../../engine/store/memory.ts";
import { takeRange } from "../bfs/levels.ts";
import { PHASE, type PhaseId } from "../phase.ts";
import { type DiskStates, FILES_JOINED, SOURCE_SHARE } from "./disk-states.ts";
import { HOLDS, type StateFile } from "./state-files.ts";

const BASE_SHARE = SOURCE_SHARE / 2;

/** The label that follows a state in a file of marks is mark * MARK + depth. */
const MARK = 2 ** 24;

export interface DiskMarks {
  /** Drops all marks and starts at the level where the finding occurs. */
  begin(depth: number): PhaseId;
  afterJoin(): PhaseId | null;
  afterTake(): PhaseId;
  afterWrite(): PhaseId | null;
  /**
   * Returns the files of marks to join. If the current level has several files, returns those. Otherwise returns the
   * files of all other levels, but only if there are at least FILES_JOINED.
   */
  filesToJoin(): StateFile[];
  take(): void;
  write(): void;
  /** Returns the mark of a state at `depth`, or 0 if it has none. Call it after all levels are marked. */
  markOf(ids: Int32Array, depth: number): number;
}

export function diskMarks(disk: DiskStates): DiskMarks {
  const { files, memory, space, barrier } = disk;
  const { control, marks } = memory;
  return { begin, afterJoin, afterTake, afterWrite, filesToJoin, take, write, markOf };

  /** Returns the files with the marked states of a level: one if the level is done, else one for each portion. */
  function markedAt(depth: number): StateFile[] {
    return files.all(HOLDS.marks).filter((file) => file.depthFirst === depth && file.depthLast === depth);
  }

  function begin(depth: number): PhaseId {
    for (const file of files.all(HOLDS.marks)) file.forget();
    control[CONTROL.depth] = depth;
    return nextBase();
  }

  function nextBase(): PhaseId {
    disk.empty();
    for (const file of files.sources) file.isSource = false;
    const [above] = markedAt(control[CONTROL.depth] + 1);
    if (above === undefined) return firstPart();
    above.isSource = true;
    return disk.beginTaking();
  }

  /** Starts to load the first portion of the level. The states already in memory stay there, and form the base. */
  function firstPart(): PhaseId {
    const depth = control[CONTROL.depth];
    const { roots, inner } = space.table;
    files.base.set([roots.idCount, inner.idCount]);
    for (const file of files.sources) file.isSource = false;
    for (const file of files.ofLevel(depth)) file.startAsSource();
    return disk.beginTaking();
  }

  function afterJoin(): PhaseId | null {
    files.endJoin();
    return nextPart();
  }

  function takesBase(): boolean {
    return files.sources.some(({ isMarked }) => isMarked);
  }

  function afterTake(): PhaseId {
    const isBase = takesBase();
    if (disk.mustTakeMore(isBase ? BASE_SHARE : SOURCE_SHARE)) return PHASE.take;
    if (isBase) return firstPart();
    takeRange(memory, control[CONTROL.levelStart], space.table.roots.idCount);
    return PHASE.mark;
  }

  function afterWrite(): PhaseId | null {
    return markedAt(control[CONTROL.depth]).length >= FILES_JOINED ? PHASE.join : nextPart();
  }

  function nextPart(): PhaseId | null {
    const { roots, inner } = space.table;
    const [rootCount, innerCount] = files.base;
    if (disk.hasSource) {
      roots.truncate(rootCount);
      inner.truncate(innerCount);
      return disk.beginTaking();
    }
    if (markedAt(control[CONTROL.depth] + 1).some(({ left }) => left > 0)) return nextBase();
    return nextLevel();
  }

  function nextLevel(): PhaseId | null {
    if (filesToJoin().length > 0) return PHASE.join;
    const depth = control[CONTROL.depth];
    if (depth === 0) return null;
    control[CONTROL.depth] = depth - 1;
    return nextBase();
  }

  function filesToJoin(): StateFile[] {
    const parts = markedAt(control[CONTROL.depth]);
    if (parts.length > 1) return parts;
    const others = files.all(HOLDS.marks).filter(({ number }) => number !== parts[0]?.number);
    return others.length >= FILES_JOINED ? others : [];
  }

  function take(): void {
    if (takesBase()) disk.take(BASE_SHARE, (_, label) => Math.floor(label / MARK));
    else disk.takeLevel();
  }

  function write(): void {
    const depth = control[CONTROL.depth];
    barrier.meet(() => void files.add(HOLDS.marks, depth, depth));
    disk.write(
      files.all().at(-1)!,
      control[CONTROL.levelStart],
      control[CONTROL.levelEnd],
      (state) => marks[state] !== 0,
      (state) => marks[state] * MARK + depth,
    );
  }

  function markOf(ids: Int32Array, depth: number): number {
    const { canonicalizer } = space;
    const { ids: representative } = canonicalizer.represented(ids, memory.arena);
    const label = disk.find(representative, files.all(HOLDS.marks));
    return label >= 0 && label % MARK === depth ? Math.floor(label / MARK) : 0;
  }
}
