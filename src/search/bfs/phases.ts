/**
 * The phases of the breadth-first search: `explore` expands a level, and `view` applies a TLA+ VIEW to the new level.
 * All functions except the `work` of a phase run in the serial section.
 */

import { SplitWanted } from "../../engine/split/split-wanted.ts";
import { CLAIM_MAX } from "../../engine/state-space.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL, STATS, workerCountOf } from "../../engine/store/memory.ts";
import { noInitialState } from "../../spec/model/wording.ts";
import { CHECKPOINT } from "../checkpoint/control.ts";
import type { WorkerContext, WorkerSetup } from "../context.ts";
import { growingVariables } from "../finish.ts";
import { checkIfDue, stopExploration } from "../liveness/partial-checks.ts";
import { hasTrait, sampleOf } from "../methods/search-kind.ts";
import type { SearchOptions } from "../options.ts";
import { PHASE, type PhaseId, type Phases } from "../phase.ts";
import { judgeGuideEnd } from "../stuck/guide-end.ts";
import { afterWholeSearch } from "../stuck/phases.ts";
import { insertGrowing, SLOTS_FIRST } from "../table-growth.ts";
import { BreadthFirstPass } from "./breadth-first.ts";
import { BFS } from "./control.ts";
import { eachInitialState, refuseAllOutside } from "./initial-states.ts";
import { takeRange } from "./levels.ts";
import { Roles } from "./roles.ts";
import { finerPlans, STORED_MAX } from "./slow-collections.ts";

export function bfsPhases(context: WorkerContext, { worker, onSteps }: WorkerSetup): Phases {
  const { engine, control, options, disk, guided } = context;
  const roles = workerCountOf(engine.memory) === 1 ? null : new Roles(engine, context.barrier, worker);
  const breadthFirst = new BreadthFirstPass(engine, {
    deadlock: options.deadlock,
    worker,
    roles,
    sample: sampleOf(options),
    workMax: options.workMax,
    guided,
    isFull: () => disk?.states.isFull() ?? false,
    ...(onSteps && { onSteps: () => onSteps(engine.space, engine.parts) }),
  });
  return {
    [PHASE.explore]: {
      refresh: () => breadthFirst.refresh(),
      work: () => (roles ?? engine.space).run(breadthFirst),
      next(isLevelDone) {
        roles?.reset();
        return afterExplore(context, isLevelDone);
      },
    },
    [PHASE.view]: {
      work() {
        if (context.barrier.rank === 0) applyView(context, control[CONTROL.levelEnd]);
      },
      next() {
        context.enter(PHASE.explore);
        return nextLevel(context);
      },
    },
  };
}

/** Starts a new search: stores the initial states as level 0. `filesBefore`: see CheckpointOptions. */
export function start(
  context: WorkerContext,
  filesBefore = context.options.checkpoint?.filesBefore ?? 0,
): void {
  const { engine, control, stats, audit } = context;
  const { model, space } = engine;
  context.disk?.states.files.beginAfter(filesBefore);
  engine.begin(SLOTS_FIRST);
  limitStates(context);
  control[CONTROL.depth] = -1;
  context.refresh();
  const states = audit.checkInitialStates(eachInitialState(engine));
  const hasBehaviour = model.frontEnd?.hasBehaviour ?? true;
  let insideCount = 0;
  let last: Int32Array | null = null;
  for (const ids of hasBehaviour ? states : []) {
    stats[STATS.generated]++;
    audit.noteInitialState(ids);
    // A TLA+ spec may have hundreds of thousands of initial states.
    if (model.frontEnd !== null) engine.tree.makeRoom();
    const isInside = engine.findings.checkInitial(ids, last);
    last = ids;
    if (!isInside) continue;
    insideCount++;
    insertGrowing(context, space.canonicalizer.representative(ids, engine.memory.arena));
    if (space.table.roots.inserted) stats[STATS.distinct]++;
  }
  if (hasBehaviour && last === null) throw noInitialState(model);
  if (hasBehaviour) refuseAllOutside(engine, insideCount);
  space.release();
  applyView(context, 0);
  control[CONTROL.depth] = 0;
  beginLevel(context, 0, 0);
  if (context.specErrors.any) context.enter(PHASE.end);
  else {
    context.savepoint?.takeAtStart();
    if (mustEndLevels(context)) context.enter(endLevels(context));
  }
  engine.forgetOutdated();
}

export function limitStates({ control, options }: WorkerContext): void {
  // A simulation's search stops only between levels, so that its counts do not depend on the timing of the workers.
  const completesLevels = sampleOf(options) !== null || options.completesLevels;
  control[BFS.statesMax] = completesLevels ? 0 : Math.min(options.statesMax ?? 0, 2 ** 31 - 1);
}

/** Applies the VIEW, if any, to the level that was just completed. `first` is the id of its first state. */
function applyView({ stats, viewFilter }: WorkerContext, first: number): void {
  stats[STATS.distinct] -= viewFilter?.(first) ?? 0;
}

function afterExplore(context: WorkerContext, isLevelDone: boolean): PhaseId {
  if (isLevelDone) context.engine.checkIgnoredSteps();
  if (isLevelDone) context.engine.idle?.checkSteps();
  if (isLevelDone && !context.mustStop) context.audit.verifyEarly(context.resultData.total(STATS.distinct));
  saveWithinLevel(context);
  if (context.specErrors.any && (isLevelDone || context.mustStop)) return PHASE.end;
  if (mustWrite(context, isLevelDone)) return PHASE.write;
  if (context.mustStop) return stopExploration(context);
  if (!isLevelDone) return PHASE.explore;
  return context.viewFilter === null ? nextLevel(context) : PHASE.view;
}

/** Takes an in-memory savepoint in the middle of a level, if a checkpoint is due or the search is stopping. */
function saveWithinLevel(context: WorkerContext): void {
  const { control } = context;
  const reason = control[CONTROL.interrupt];
  // The states of a savepoint must never change, but a VIEW removes states at the end of the level.
  if (context.viewFilter !== null) return;
  // A search on disk takes its savepoints after it has written all states to files.
  if (context.isOnDisk || control[BFS.isTorn] === 1) return;
  if (reason === STOP.none && control[CHECKPOINT.savepointWanted] === 0) return;
  // Take no savepoint if a table is full, as a batch may be half stored. A checkpoint cannot hold a spec error either.
  if (reason !== STOP.capacity && !context.specErrors.any) context.savepoint?.takeWithin();
}

/**
 * Returns whether the states in memory go to disk now, to make room or to save them before the search stops.
 * Stops the search if the disk has no room for the first write.
 */
function mustWrite(context: WorkerContext, isLevelDone: boolean): boolean {
  const { disk, control } = context;
  const reason = control[CONTROL.interrupt];
  if (disk === null || reason === STOP.capacity || control[BFS.isTorn] === 1) return false;
  if (!disk.search.mustWrite(isLevelDone || reason !== STOP.none)) return false;
  if (context.isOnDisk || disk.states.hasRoom) return true;
  control[CONTROL.interrupt] = STOP.disk;
  context.savepoint?.takeWithin();
  return false;
}

export function nextLevel(context: WorkerContext): PhaseId {
  const { control } = context;
  beginLevel(context, control[CONTROL.depth] + 1, control[CONTROL.levelEnd]);
  context.savepoint?.takeAtStart();
  return checkIfDue(context) ?? expandLevel(context);
}

function beginLevel(context: WorkerContext, depth: number, first: number): void {
  const { memory, space } = context.engine;
  const { control, levels } = memory;
  context.audit.beginLevel();
  takeRange(memory, first, space.table.roots.idCount);
  setChunk(context);
  levels[2 * depth] = first;
  const stored = context.resultData.total(STATS.distinct);
  levels[2 * depth + 1] = stored - control[BFS.storedBefore];
  control[BFS.storedBefore] = stored;
  control[CONTROL.levelCount] = depth + 1;
}

/** Sets how many ids for new states a worker claims at once. The wider the level, the larger the chunk. */
export function setChunk({ control, options }: WorkerContext): void {
  const width = control[CONTROL.levelEnd] - control[CONTROL.levelStart];
  control[CONTROL.chunk] = Math.max(1, Math.min(CLAIM_MAX, Math.floor(width / (options.workers * 16))));
}

/** Starts to expand the last level, unless the search ends before it. */
export function expandLevel(context: WorkerContext): PhaseId {
  if (mustEndLevels(context)) return endLevels(context);
  const depth = context.control[CONTROL.levelCount] - 1;
  context.enter(PHASE.explore);
  context.control[CONTROL.depth] = depth;
  endIfSlow(context, depth);
  reportGrowth(context, depth);
  return PHASE.explore;
}

function maySplit(options: SearchOptions): boolean {
  const { splits } = options.plan;
  // A resumed search keeps the split of its checkpoint, even with --no-split.
  const isAllowed = splits === "when-large" ? options.split !== false : splits !== "never";
  return isAllowed && hasTrait(options, "splits");
}

/** Throws a SplitWanted if the states at `depth` show that splitting Sets and Maps would speed up the search. */
export function endIfSlow(context: WorkerContext, depth: number): void {
  const { splitFrom } = context.options;
  if (splitFrom === undefined || !maySplit(context.options)) return;
  if (context.isOnDisk || context.resultData.total(STATS.distinct) > STORED_MAX) return;
  const width = context.engine.memory.levels[2 * depth + 1];
  const states = () => context.statesAt(depth, Number.POSITIVE_INFINITY);
  const statesBefore = () => context.statesAt(Math.max(0, depth - 1), Number.POSITIVE_INFINITY);
  const plans = finerPlans(context.engine, { width, states, statesBefore }, splitFrom);
  if (plans !== null) throw new SplitWanted(plans);
}

/** Reports the variables that keep growing and may make the search endless, if the main thread has asked. */
function reportGrowth(context: WorkerContext, depth: number): void {
  const { control, levels } = context.engine.memory;
  if (control[BFS.growthWanted] === 0) return;
  // If the levels shrink, the search will probably end, so report no growing variables.
  if (levels[2 * depth + 1] < levels[2 * depth - 1]) return context.reporter.growing("");
  control[BFS.growthWanted] = 0;
  context.reporter.growing(growingVariables(context, false));
}

/** Returns whether the search ends before it expands the last level. If a limit is the reason, records that limit. */
export function mustEndLevels({ engine, control, options, resultData }: WorkerContext): boolean {
  const { levels } = engine.memory;
  const next = control[CONTROL.levelCount] - 1;
  const widthMax = options.task?.name === "sample" ? options.task.widthMax : undefined;
  if (levels[2 * next + 1] === 0) return true;
  if (engine.findings.violations().length > 0 && !options.keepGoing) return true;
  if (options.statesMax !== null && resultData.total(STATS.distinct) >= options.statesMax)
    control[CONTROL.interrupt] = STOP.states;
  else if (next === options.depthMax) control[CONTROL.interrupt] = STOP.depth;
  else if (levels[2 * next + 1] > (widthMax ?? Number.POSITIVE_INFINITY))
    control[CONTROL.interrupt] = STOP.sample;
  else if (next >= levels.length / 2 - 2) engine.findings.noteCapacity("levels");
  else return false;
  return true;
}

/** Chooses the phase after the last level: temporal properties if the state graph is complete, otherwise the audit. */
export function endLevels(context: WorkerContext): PhaseId {
  judgeGuideEnd(context);
  const isOpen = context.options.keepGoing || context.engine.findings.violations().length === 0;
  const isComplete = !context.mustStop && !context.resultData.isSampled;
  if (!isOpen || !isComplete) return stopExploration(context);
  context.engine.idle?.expectRealCoverage();
  return context.temporal.isNeeded ? context.temporal.start() : afterWholeSearch(context);
}
