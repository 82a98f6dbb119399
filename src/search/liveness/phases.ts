/**
 * The phases that decide temporal properties, on all states or on the first levels (partial-checks.ts):
 *
 *   count, trim   find the states on cycles; most protocols have no cycles, since each step uses something up
 *   follow        propagates the pending obligations
 *   fairScc       decides whether a fair behaviour can leave an obligation pending forever
 *
 * and the phases that build the lasso of a violated property:
 *
 *   target        sets distance 0 on the nodes where the violation can last forever
 *   distances     computes how far every other node is from the nodes with distance 0
 *   begin         chooses the states where the shortest violation begins; PHASE.mark then marks the paths to them
 *   lasso         builds the lasso from actual states, not from their representatives
 *
 * All workers take part in the passes over states. The remaining work is small, and the worker of rank 0 does it and
 * keeps the results. A TLA+ spec needs only fairScc and lasso; see formula-search.ts.
 */
import { STOP } from "../../engine/stop.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { takeLevel, takeRange } from "../bfs/levels.ts";
import { expandLevel } from "../bfs/phases.ts";
import type { WorkerContext } from "../context.ts";
import { finish } from "../finish.ts";
import { PHASE, type Phase, type PhaseId, type Phases } from "../phase.ts";
import { afterWholeSearch } from "../stuck/phases.ts";
import { TRACE } from "../trace/control.ts";
import { markLevelBefore, nextTarget, targetOf } from "../trace/phases.ts";
import { traceContext } from "../trace/trace-context.ts";
import { LIVENESS } from "./control.ts";
import { FormulaSearch } from "./formula-search.ts";
import { endCheck, isPartial, stopExploration } from "./partial-checks.ts";

export function livenessPhases(context: WorkerContext): Phases {
  const { engine, control, temporal } = context;
  const { space } = engine;
  const target = () => targetOf(context);
  const alone = (work: () => void) => () => (context.barrier.rank === 0 ? work() : undefined);
  const afterCheck = (): PhaseId => {
    if (isPartial(context)) return endCheck(context) ?? expandLevel(context);
    return context.mustStop ? stopExploration(context) : afterWholeSearch(context);
  };
  let partialCount = 0;
  const deciding = (work: () => void, then: () => PhaseId): Phase => ({
    refresh() {
      // A limit may have stopped an earlier pass, whose deferred states mean nothing to a new check.
      if (partialCount !== control[LIVENESS.partialCount]) space.deferred.length = 0;
      partialCount = control[LIVENESS.partialCount];
    },
    work,
    next(isRangeDone) {
      if (context.specErrors.any && isRangeDone) return PHASE.end;
      if (context.mustStop) return afterCheck();
      return isRangeDone ? then() : (control[CONTROL.phase] as PhaseId);
    },
  });
  const tracing = (work: () => void, then: () => PhaseId): Phase => ({
    work,
    next(isRangeDone) {
      if (control[CONTROL.interrupt] === STOP.interrupt) return finish(context);
      return isRangeDone ? then() : (control[CONTROL.phase] as PhaseId);
    },
  });
  const common: Phases = {
    [PHASE.fairScc]: deciding(
      alone(() => temporal.decide()),
      afterCheck,
    ),
    [PHASE.lasso]: tracing(
      alone(() => {
        const violation = temporal.violationOf(target(), traceContext(context));
        context.reporter.violation(control[TRACE.targetIndex], violation);
      }),
      () => nextTarget(context),
    ),
  };
  if (temporal instanceof FormulaSearch)
    return {
      ...common,
      [PHASE.target]: tracing(
        () => {},
        () => PHASE.lasso,
      ),
    };
  const overAllStates = (phase: PhaseId): PhaseId => {
    takeRange(engine.memory, 0, control[LIVENESS.stateEnd]);
    return phase;
  };
  return {
    ...common,
    [PHASE.count]: deciding(
      () => space.run(temporal.inDegrees),
      () => overAllStates(PHASE.trim),
    ),
    [PHASE.trim]: deciding(
      () => space.run(temporal.trimming),
      () => (temporal.hasObligations ? overAllStates(PHASE.follow) : PHASE.fairScc),
    ),
    [PHASE.follow]: deciding(
      () => space.run(temporal.obligations),
      () => PHASE.fairScc,
    ),
    [PHASE.target]: tracing(
      alone(() => temporal.resetDistances(target())),
      () => (temporal.propertyOf(target()).firstBit < 0 ? PHASE.begin : beginSweep(context)),
    ),
    [PHASE.distances]: tracing(
      () => space.run(temporal.distancesTo(target())),
      () => continueSweep(context),
    ),
    [PHASE.begin]: tracing(
      alone(() => temporal.markBeginnings(target())),
      () => markLevelBefore(context, control[TRACE.targetDepth]),
    ),
  };
}

/** Starts a sweep of the distances pass, from the last level that was checked to the first. */
function beginSweep({ engine, control }: WorkerContext): PhaseId {
  control[LIVENESS.gotNearer] = 0;
  let depth = control[CONTROL.levelCount] - 1;
  while (depth > 0 && engine.memory.levels[2 * depth] >= control[LIVENESS.stateEnd]) depth--;
  takeLevel(engine, depth);
  return PHASE.distances;
}

function continueSweep(context: WorkerContext): PhaseId {
  const depth = context.control[CONTROL.depth];
  if (depth === 0) return context.control[LIVENESS.gotNearer] === 0 ? PHASE.begin : beginSweep(context);
  takeLevel(context.engine, depth - 1);
  return PHASE.distances;
}
