/**
 * Looks for violations of temporal properties in the first levels of an incomplete search: as the search grows, and when
 * a limit stops it. Everything here runs in the serial section.
 *
 * A partial check covers only levels that are fully expanded. A step to a later state is never taken, but its action
 * counts as enabled. So every fair loop or end that the check finds is one of the whole model. If it finds none, it
 * records nothing.
 *
 * Counts of states decide what a check covers, so the result is the same on every machine, unless a limit on time or
 * memory applies. Such a limit ends a check after a grace period; see watch.ts.
 */

import { STOP, stopTraits } from "../../engine/stop.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { endExploration } from "../audit/phases.ts";
import { BFS } from "../bfs/control.ts";
import type { WorkerContext } from "../context.ts";
import { kindOf } from "../methods/search-kind.ts";
import type { PhaseId } from "../phase.ts";
import { LIVENESS } from "./control.ts";

/** After the time limit, the first check covers this many states. Each further one covers GROWTH times as many. */
const TIMED_STATES_MIN = 1_000;
const GROWTH = 4;

/** After the memory limit, the data that a check keeps for each state may take this share of the limit. */
const MEMORY_SHARE = 0.05;

/** Begins a check of the first levels if one is due before the last level is expanded. Returns its phase, or null. */
export function checkIfDue(context: WorkerContext): PhaseId | null {
  const { temporal, options } = context;
  const statesMax = temporal.statesDueEarly(options);
  if (statesMax === 0 || hasErrors(context)) return null;
  const levelCount = levelsWithin(context, statesMax);
  return levelCount > 0 ? beginCheck(context, levelCount) : null;
}

/** Ends the exploration. If a limit is the reason, first looks for violations in the levels that are expanded. */
export function stopExploration(context: WorkerContext): PhaseId {
  const { control } = context;
  const limit = control[CONTROL.interrupt];
  const levelCount = isWorthChecking(context, limit) ? levelsAtLimit(context, limit) : 0;
  if (levelCount <= control[LIVENESS.cleanLevels]) return endExploration(context);
  control[LIVENESS.isAtLimit] = 1;
  control[CONTROL.explored] = 1;
  control[CONTROL.stoppedBy] = limit;
  control[BFS.statesMax] = 0;
  // The main thread may have stored an interrupt by now, which must stay.
  Atomics.compareExchange(control, CONTROL.interrupt, limit, STOP.none);
  return beginCheck(context, levelCount);
}

export function isPartial({ control }: WorkerContext): boolean {
  return control[LIVENESS.levelCount] > 0;
}

/** Ends a partial check, finished or not. Returns the next phase; null if the exploration continues. */
export function endCheck(context: WorkerContext): PhaseId | null {
  const { control, engine } = context;
  if (!context.mustStop) control[LIVENESS.cleanLevels] = control[LIVENESS.levelCount];
  control[LIVENESS.levelCount] = 0;
  control[CONTROL.levelStart] = engine.memory.levels[2 * (control[CONTROL.levelCount] - 1)];
  control[CONTROL.levelNext] = control[LIVENESS.levelNext];
  control[CONTROL.levelEnd] = control[LIVENESS.levelEnd];
  if (control[LIVENESS.isAtLimit] === 1) return continueAtLimit(context);
  return context.mustStop ? stopExploration(context) : null;
}

function continueAtLimit(context: WorkerContext): PhaseId {
  const { control } = context;
  const limit = control[CONTROL.stoppedBy];
  const levelCount = !context.mustStop && isWorthChecking(context, limit) ? levelsAtLimit(context, limit) : 0;
  if (levelCount > control[LIVENESS.cleanLevels]) return beginCheck(context, levelCount);
  control[LIVENESS.isAtLimit] = 0;
  if (control[CONTROL.interrupt] !== STOP.interrupt) control[CONTROL.interrupt] = limit;
  return endExploration(context);
}

function beginCheck({ control, temporal }: WorkerContext, levelCount: number): PhaseId {
  control[LIVENESS.levelNext] = control[CONTROL.levelNext];
  control[LIVENESS.levelEnd] = control[CONTROL.levelEnd];
  control[LIVENESS.levelCount] = levelCount;
  control[LIVENESS.partialCount]++;
  return temporal.start();
}

function isWorthChecking(context: WorkerContext, limit: number): boolean {
  const { temporal, options, engine } = context;
  if (!temporal.isNeeded || !stopTraits(limit).checksCycles || options.checksAtLimit === false) return false;
  if (kindOf(options).name !== "levels" || hasErrors(context)) return false;
  // The lasso of a decided property needs the data of the check that decided it.
  if (engine.checks.all.some((check) => engine.findings.decisionOf(check) !== null)) return false;
  return options.keepGoing || engine.findings.violations().length === 0;
}

/** The graph lacks the steps of an action that has thrown, so the action would seem disabled. */
function hasErrors({ engine, specErrors }: WorkerContext): boolean {
  const { findings } = engine;
  return (
    specErrors.any ||
    findings.violations().some(({ kind }) => kind === "action-error" || kind === "property-error")
  );
}

/** Returns the number of levels for the next check after a limit. */
function levelsAtLimit(context: WorkerContext, limit: number): number {
  const { temporal, options, control, engine } = context;
  const bytesMax = limit === STOP.memory ? MEMORY_SHARE * options.memoryBytesMax : Number.POSITIVE_INFINITY;
  const most = levelsWithin(context, temporal.statesAtLimit(bytesMax));
  if (limit !== STOP.seconds) return most;
  // The time for these checks is short and may end in any of them, so the small ones come first.
  const clean = control[LIVENESS.cleanLevels];
  const statesMax = Math.max(TIMED_STATES_MIN, GROWTH * statesIn(engine.memory.levels, clean));
  return Math.min(most, Math.max(clean + 1, levelsWithin(context, statesMax)));
}

function statesIn(levels: Int32Array, levelCount: number): number {
  let count = 0;
  for (let depth = 0; depth < levelCount; depth++) count += levels[2 * depth + 1];
  return count;
}

/** Returns the greatest number of expanded levels that have at most `statesMax` states together. */
function levelsWithin({ engine, control }: WorkerContext, statesMax: number): number {
  const { levels } = engine.memory;
  const expandedCount = control[CONTROL.levelCount] - 1;
  let count = 0;
  for (let depth = 0; depth < expandedCount; depth++) {
    count += levels[2 * depth + 1];
    if (count > statesMax) return depth;
  }
  return expandedCount;
}
