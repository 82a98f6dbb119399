/**
 * The phases that apply engine/stuck/stuck-rule.ts after a complete search:
 *
 *   reach    sweeps over the stored states, backwards and forwards in turn, and marks those that reach a final state
 *   settle   gives the other states a short search, from the last level to the first
 *
 * `reach` runs again before each level is settled. So a short search is needed only where no ordinary step helps.
 */
import { CONTROL } from "../../engine/store/memory.ts";
import { hasHiddenFaults, needsStuckRule } from "../../engine/stuck/stuck-rule.ts";
import { hasTraitors } from "../../spec/byzantine.ts";
import { endExploration } from "../audit/phases.ts";
import { rangeOf, takeLevel, takeRange } from "../bfs/levels.ts";
import type { WorkerContext } from "../context.ts";
import { untilStopped } from "../liveness/stopping.ts";
import { PHASE, type PhaseId, type Phases } from "../phase.ts";
import { noteNeverFinal } from "../untested.ts";
import { STUCK } from "./control.ts";
import { MARK, Reaching } from "./reaching.ts";
import { isAllMarked, ShortSearches } from "./short-searches.ts";

export function stuckPhases(context: WorkerContext): Phases {
  const { engine, control } = context;
  const reaching = new Reaching(engine);
  let searches: ShortSearches | undefined;
  const unlessEnded = (then: () => PhaseId) => (isRangeDone: boolean) => {
    if (context.specErrors.any && isRangeDone) return PHASE.end;
    if (context.mustStop) return endExploration(context);
    return isRangeDone ? then() : (control[CONTROL.phase] as PhaseId);
  };
  const settle = (): void => {
    searches ??= new ShortSearches(engine);
    const depth = control[CONTROL.depth];
    if (searches.settle(depth) && depth > 0) return;
    searches.conclude();
    control[STUCK.isOver] = 1;
  };
  return {
    [PHASE.reach]: {
      work: () => engine.space.run(reaching),
      next: unlessEnded(() => (control[STUCK.isSwept] === 1 ? afterLevel(context) : continueSweep(context))),
    },
    [PHASE.settle]: {
      work: () => (context.barrier.rank === 0 ? untilStopped(settle) : undefined),
      next: unlessEnded(() =>
        control[STUCK.isOver] === 1
          ? endExploration(context)
          : settleLevel(context, control[CONTROL.depth] - 1),
      ),
    },
  };
}

/** Chooses the phase after a search that has expanded all states, and decided its temporal properties. */
export function afterWholeSearch(context: WorkerContext): PhaseId {
  const { engine, options } = context;
  // A failed action leaves a step out, so its state could seem stuck.
  const isOpen =
    options.deadlock &&
    engine.findings
      .violations()
      .every(({ kind }) => options.keepGoing && kind !== "deadlock" && kind !== "action-error");
  if (!isOpen || context.isOnDisk || !needsStuckRule(engine.model)) return endExploration(context);
  engine.memory.marks.fill(MARK.open, 0, engine.space.table.roots.idCount);
  return engine.model.finals.length > 0 ? sweepBackwards(context) : afterSweeps(context);
}

function sweepBackwards({ engine, control }: WorkerContext): PhaseId {
  control[STUCK.isForward] = 0;
  takeLevel(engine, control[CONTROL.levelCount] - 1);
  return PHASE.reach;
}

function continueSweep(context: WorkerContext): PhaseId {
  const { engine, control } = context;
  const wasForward = control[STUCK.isForward] === 1;
  if (!wasForward && control[CONTROL.depth] > 0) {
    takeLevel(engine, control[CONTROL.depth] - 1);
    return PHASE.reach;
  }
  if (control[STUCK.hasMarked] === 0 || isAllMarked(engine)) return afterSweeps(context);
  control[STUCK.hasMarked] = 0;
  if (wasForward) return sweepBackwards(context);
  control[STUCK.isForward] = 1;
  takeRange(engine.memory, 0, engine.space.table.roots.idCount);
  return PHASE.reach;
}

function afterSweeps(context: WorkerContext): PhaseId {
  const { engine, control } = context;
  const { model, memory, space } = engine;
  const [first, end] = rangeOf(memory, 0, space.table.roots.idCount);
  const mustEnd = memory.marks.subarray(first, end).includes(MARK.reaches);
  if (!mustEnd) noteNeverFinal(engine);
  control[STUCK.isSwept] = 1;
  control[STUCK.needsOnlyStep] = mustEnd ? 0 : 1;
  if (mustEnd ? hasTraitors(model.idSets) || !isAllMarked(engine) : hasHiddenFaults(model))
    return settleLevel(context, control[CONTROL.levelCount] - 1);
  control[STUCK.isDecided] = 1;
  return endExploration(context);
}

/** A level has steps within itself. Its marks would depend on the order of its states, unless the pass repeats. */
function afterLevel(context: WorkerContext): PhaseId {
  const { control } = context;
  return control[STUCK.hasMarked] === 1 ? settleLevel(context, control[CONTROL.depth]) : PHASE.settle;
}

function settleLevel({ engine, control }: WorkerContext, depth: number): PhaseId {
  control[STUCK.hasMarked] = 0;
  takeLevel(engine, depth);
  return PHASE.reach;
}
