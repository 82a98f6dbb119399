/**
 * The phases that move states between memory and files. They serve the search (disk-search.ts) until the exploration
 * ends, and the marking of traces (disk-marks.ts) afterwards.
 */
import { CONTROL, STATS } from "../../engine/store/memory.ts";
import { endExploration } from "../audit/phases.ts";
import { nextLevel, setChunk } from "../bfs/phases.ts";
import type { WorkerContext } from "../context.ts";
import { PHASE, type Phase, type PhaseId, type Phases } from "../phase.ts";
import { afterMarking } from "../trace/phases.ts";

/** The behaviour of a disk phase during the search or during marking. `next` returns null when marking is done. */
interface Use {
  readonly work: () => void;
  readonly next: () => PhaseId | null;
}

export function diskPhases(context: WorkerContext): Phases {
  const { control, disk, savepoint } = context;
  if (disk === null) return {};
  const { states, search, marks } = disk;
  const phase = (searching: Use, marking = searching): Phase => {
    const current = () => (control[CONTROL.explored] === 0 ? searching : marking);
    return {
      work() {
        // This flag makes watch.ts wait longer before it terminates the workers, so that they can finish their files.
        control[CONTROL.makingRoom] = 1;
        states.refresh();
        current().work();
        states.close();
      },
      next: () => current().next() ?? afterMarking(context),
      keepsCache: true,
    };
  };
  // Stopping after a disk phase loses no work, because no state has been expanded since the last savepoint.
  const stopOrContinue = () => (context.mustStop ? endExploration(context) : search.nextPhase());
  const afterWrite = (): PhaseId => {
    // Drop the old savepoint, because it refers to states in the tables, which are about to be emptied.
    if (!context.isOnDisk) savepoint?.drop();
    search.afterWrite();
    if (!context.specErrors.any) savepoint?.takeWithin();
    return stopOrContinue();
  };
  const afterMerge = (): PhaseId => {
    search.afterMerge();
    if (!context.mustStop) context.audit.verifyEarly(context.resultData.total(STATS.distinct));
    if (context.specErrors.any) return PHASE.end;
    const next = nextLevel(context);
    context.enter(next);
    context.engine.forgetOutdated();
    return control[CONTROL.explored] === 1 ? next : stopOrContinue();
  };
  const afterJoin = (): PhaseId => {
    states.files.endJoin();
    return stopOrContinue();
  };
  const afterTake = (): PhaseId => {
    if (search.mustTakeMore()) return PHASE.take;
    if (context.mustStop) return endExploration(context);
    setChunk(context);
    return PHASE.explore;
  };
  return {
    [PHASE.write]: phase(
      { work: () => search.write(), next: afterWrite },
      { work: () => marks.write(), next: () => marks.afterWrite() },
    ),
    [PHASE.merge]: phase({ work: () => search.merge(), next: afterMerge }),
    [PHASE.join]: phase(
      { work: () => states.join(() => search.filesToJoin()), next: afterJoin },
      { work: () => states.join(() => marks.filesToJoin()), next: () => marks.afterJoin() },
    ),
    [PHASE.take]: phase(
      { work: () => states.takeLevel(), next: afterTake },
      { work: () => marks.take(), next: () => marks.afterTake() },
    ),
  };
}
