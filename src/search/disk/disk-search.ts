/**
 * Breadth-first search with the states on disk. Memory holds a portion of the current level, and its successors.
 *
 * When the tables are full or the portion is expanded, the successors are sorted and written, and the tables are
 * emptied. At the end of the level, the written successors are merged with all known states (delayed duplicate
 * detection). The new states form the next level. Files are read only sequentially. States are partitioned by a hash,
 * and workers claim one partition at a time. Parts and cached transitions stay in memory, since there are far fewer of
 * them than states.
 *
 * All workers call `write`, `merge` and `take` together. The other functions run in the serial section.
 */
import { CONTROL, STATS } from "../../engine/store/memory.ts";
import { BFS } from "../bfs/control.ts";
import { takeRange } from "../bfs/levels.ts";
import { CHECKPOINT } from "../checkpoint/control.ts";
import { PHASE, type PhaseId } from "../phase.ts";
import { DISK } from "./control.ts";
import { type DiskStates, FILES_JOINED, SOURCE_SHARE } from "./disk-states.ts";
import { HOLDS, type StateFile } from "./state-files.ts";

/** The value in `marks` for a state whose expansion was deferred. */
const DEFERRED = 1;

export interface DiskSearch {
  /** Returns whether the states in memory must be written before the search continues. */
  mustWrite(isLevelDone: boolean): boolean;
  /** Chooses the next phase when memory holds no states. Runs in the serial section. */
  nextPhase(): PhaseId;
  /** Writes the successors and the unexpanded states to files. The first call also writes all known states. */
  write(): void;
  /** Empties the in-memory tables. After the first write, also switches the search to disk mode. */
  afterWrite(): void;
  /** Writes the next level: the successors that are not among the known states. */
  merge(): void;
  /** Counts the states of the new level, and selects its file as the one from which `take` loads states. */
  afterMerge(): void;
  filesToJoin(): StateFile[];
  /** Returns whether `take` must continue. If not, makes the loaded states the range to expand. */
  mustTakeMore(): boolean;
  readonly statesAt: DiskStates["statesAt"];
}

export function diskSearch(disk: DiskStates): DiskSearch {
  const { files, memory, space, barrier } = disk;
  const { control, levels, marks, stats, statsStride } = memory;
  const statesAt = disk.statesAt.bind(disk);
  return { mustWrite, nextPhase, write, afterWrite, merge, afterMerge, filesToJoin, mustTakeMore, statesAt };

  function mustWrite(isLevelDone: boolean): boolean {
    if (!disk.isOn) return disk.isFull();
    return isLevelDone || disk.isFull() || control[CHECKPOINT.savepointWanted] !== 0;
  }

  function nextPhase(): PhaseId {
    if (filesToJoin().length > 0) return PHASE.join;
    return disk.hasSource ? disk.beginTaking() : PHASE.merge;
  }

  function write(): void {
    const { deferred, table } = space;
    const start = control[CONTROL.levelStart];
    const next = control[CONTROL.levelNext];
    const end = control[CONTROL.levelEnd];
    const depth = control[CONTROL.depth];
    const { rank, size } = barrier;
    const before = files.next;
    const count = end - start;
    marks.fill(0, start + Math.floor((count * rank) / size), start + Math.floor((count * (rank + 1)) / size));
    barrier.meet(() => {});
    for (const given of deferred.splice(0)) marks[given < 0 ? ~given : given] = DEFERRED;
    barrier.meet(() => {
      const hasRest = next < end || marks.subarray(start, end).includes(DEFERRED);
      if (!disk.isOn) {
        files.order.set(disk.partsInOrder());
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

  function afterWrite(): void {
    if (!disk.isOn) {
      control[DISK.onDisk] = 1;
      control[BFS.statesMax] = 0;
      // From now on a state is counted only when the merge finds that it is new.
      for (let row = STATS.distinct; row < stats.length; row += statsStride) stats[row] = 0;
      stats[STATS.distinct] = control[BFS.storedBefore];
    }
    for (const file of files.all(HOLDS.rest)) if (file.left === 0) file.forget();
    control[CHECKPOINT.savepointWanted] = 0;
    disk.empty();
  }

  function merge(): void {
    const depth = control[CONTROL.depth] + 1;
    barrier.meet(() => void files.add(HOLDS.states, depth, depth));
    const known = files.all(HOLDS.states);
    const level = known.pop()!;
    disk.merge(files.all(HOLDS.candidates), known, level);
  }

  function afterMerge(): void {
    for (const file of files.all(HOLDS.candidates)) file.forget();
    for (const file of files.sources) file.isSource = false;
    const level = files.all(HOLDS.states).at(-1)!;
    stats[STATS.distinct] += level.count;
    level.startAsSource();
  }

  function filesToJoin(): StateFile[] {
    const candidates = files.all(HOLDS.candidates);
    if (candidates.length >= FILES_JOINED) return candidates;
    const known = files.all(HOLDS.states).filter(({ isSource }) => !isSource);
    if (known.length < FILES_JOINED) return [];
    // Join only the small files, so that no state is rewritten too often.
    known.sort((a, b) => a.count - b.count);
    let sum = 0;
    let end = 0;
    while (end < known.length && (end < FILES_JOINED / 2 || known[end].count <= sum))
      sum += known[end++].count;
    return known.slice(0, end);
  }

  function mustTakeMore(): boolean {
    if (disk.mustTakeMore(SOURCE_SHARE)) return true;
    takeRange(memory, 0, space.table.roots.idCount);
    return false;
  }
}

function noLabel(): number {
  return 0;
}
