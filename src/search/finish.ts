/** Ends the search and reports its outcomes. Runs in the serial section. */

import { STOP } from "../engine/stop.ts";
import { CONTROL } from "../engine/store/memory.ts";
import { appliedView } from "../spec/model/front-end.ts";
import { TAG } from "../spec/values/tags.ts";
import { obstaclesToLearning } from "./attempt/obstacles.ts";
import { GrowingRuns } from "./bfs/growing-run.ts";
import { growing } from "./bfs/unbounded.ts";
import { censusOf } from "./census/census.ts";
import type { WorkerContext } from "./context.ts";
import { concluded } from "./ordered/conclusion.ts";
import { PHASE, type PhaseId } from "./phase.ts";
import type { Undecided } from "./stopped.ts";
import { traceContext } from "./trace/trace-context.ts";

/** A run begins in the best of this many states of the last level. */
const RUN_STARTS = 64;
/** The main thread terminates a worker that takes long to stop, so the runs get only this time. */
const RUNS_MS = 700;

export function finish(context: WorkerContext): PhaseId {
  const { engine, options, resultData, isOnDisk } = context;
  const { roots, inner } = engine.space.table;
  // Leave the audit phase first. Computing the outcomes may be slow, and watch.ts would see that as a stuck audit.
  context.enter(PHASE.end);
  const { stop } = resultData;
  const isAtLimit = stop !== STOP.none && stop !== STOP.sample && engine.findings.violations().length === 0;
  const outcomes = resultData.outcomes({
    growing: isAtLimit ? growingVariables(context, stop === STOP.depth) : "",
    storedBytes: isOnDisk
      ? context.disk!.states.files.knownBytes
      : 8 * (roots.idCount + inner.idCount) + 4 * (roots.slotCount + inner.slotCount),
    isOnDisk,
    ...context.audit.outcomes,
  });
  const obstacles = obstaclesToLearning(engine, options);
  const census = isAtLimit && stop !== STOP.bounds && options.task === undefined ? censusOf(context) : null;
  const undecided = outcomes.undecided.map((one) => (stop === STOP.bounds ? withSteps(one, context) : one));
  const all = { ...outcomes, undecided, ...(obstacles && { obstacles }), ...(census && { census }) };
  context.reporter.outcomes(concluded(engine, options, all));
  return PHASE.end;
}

function withSteps(undecided: Undecided, context: WorkerContext): Undecided {
  const { temporal } = context;
  context.refresh();
  const way = "stepsToBound" in temporal && temporal.stepsToBound(undecided.property, traceContext(context));
  return { ...undecided, ...way };
}

/** Returns a sentence that names the variables that keep growing, or ""; see bfs/unbounded.ts. */
export function growingVariables(context: WorkerContext, isExact: boolean): string {
  const { model, memory, parts } = context.engine;
  const { frontEnd } = model;
  const depth = context.control[CONTROL.levelCount] - 1;
  let runs: GrowingRuns | undefined;
  return growing(
    {
      variables: model.variables,
      depth,
      isUnlimited(variable) {
        runs ??= runsFrom(context, depth, isExact ? Number.POSITIVE_INFINITY : performance.now() + RUNS_MS);
        return runs.existsFor(variable);
      },
      width: (at) => memory.levels[2 * at + 1],
      statesAt: (at, count) => context.statesAt(at, count),
      value(kind, part) {
        const bytes = frontEnd && parts.viewOf(kind, part);
        // A TLA+ value other than a number is measured by the length of its encoding, because decoding it is slow.
        return bytes === null || bytes[0] === TAG.integer ? parts.value(kind, part) : bytes.length;
      },
    },
    isExact,
    frontEnd && {
      hasUnusedView: frontEnd.view !== null && appliedView(frontEnd, context.options.trustsView) === null,
    },
  );
}

function runsFrom(context: WorkerContext, depth: number, deadline: number): GrowingRuns {
  const { values } = context.engine.transitions;
  const starts = Iterator.from(context.statesAt(depth, RUN_STARTS)).take(RUN_STARTS);
  return new GrowingRuns(values.declared, starts.map((ids) => values.all(ids)).toArray(), deadline);
}
