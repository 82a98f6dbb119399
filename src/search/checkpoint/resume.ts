/** Continues a search from a checkpoint. Runs in the first serial section, instead of `start`. */
import { MEMORY_SETTING } from "../../base/os/address-space.ts";
import { noteMissedMessage } from "../../engine/evaluation/evaluate-spec.ts";
import { CapacityError } from "../../engine/parts/capacity-error.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { BFS } from "../bfs/control.ts";
import { endIfSlow, endLevels, limitStates, mustEndLevels, setChunk, start } from "../bfs/phases.ts";
import type { WorkerContext } from "../context.ts";
import { checkIfDue } from "../liveness/partial-checks.ts";
import { SLOTS_FIRST } from "../table-growth.ts";
import {
  type Checkpoint,
  CheckpointError,
  type CheckpointSchema,
  isUnderstood,
  restore,
  restoreStates,
} from "./checkpoint.ts";
import { findEarlierDeadlocks } from "./earlier-deadlocks.ts";
import { withGoalRanges } from "./goal-ranges.ts";
import { withNewFinals } from "./new-finals.ts";

/** The number of restored states that `expectRepresentatives` tests. */
const TESTED_STATES = 1000;

export function resume(context: WorkerContext, schema: CheckpointSchema, stored: Checkpoint): void {
  const checkpoint = { ...stored, search: withGoalRanges(withNewFinals(stored.search, schema), schema) };
  const { control, options } = context;
  const { isAtStart, putOff, files } = checkpoint.search;
  if (!isUnderstood(checkpoint, schema)) {
    context.reporter.restart?.(whyUnusable(checkpoint, schema));
    return start(context, files?.last);
  }
  try {
    restoreEngine(context, schema, checkpoint);
    expectRepresentatives(context);
  } catch (error) {
    throw asCheckpointError(options.checkpoint!.directory, error as Error);
  }
  context.audit.checkArrangement();
  findEarlierDeadlocks(context, checkpoint);
  if (context.isOnDisk) {
    control[BFS.statesMax] = 0;
    context.enter(
      isAtStart && mustEndLevels(context) ? endLevels(context) : context.disk!.search.nextPhase(),
    );
  } else if (isAtStart) {
    context.savepoint!.takeAtStart();
    const checking = checkIfDue(context);
    if (checking !== null) context.enter(checking);
    else if (mustEndLevels(context)) context.enter(endLevels(context));
    else endIfSlow(context, control[CONTROL.depth]);
  } else for (const state of putOff) context.engine.space.deferred.push(state);
}

/** Continues the phrase "the checkpoint". */
function whyUnusable({ search }: Checkpoint, { model }: CheckpointSchema): string {
  return model.corrected !== undefined && search.model.corrected === undefined
    ? `may be affected by a correction that only the loaded spec reveals: ${model.corrected.join("; ")}`
    : "stores the model in a form that this dscheck version cannot use";
}

/**
 * Loads the checkpoint and rebuilds the derived data. The checkpoint also records which slots each property and action
 * has read. Without this record, the search would wrongly skip checks after a step changes one of those slots.
 */
function restoreEngine(context: WorkerContext, schema: CheckpointSchema, checkpoint: Checkpoint): void {
  const { engine, control } = context;
  restore(engine, schema, checkpoint);
  for (const action of engine.model.actions)
    if (action.receive?.network.role === "mailbox" && engine.transitions.refused.hasMissedMessage(action))
      noteMissedMessage(action);
  engine.clearEvaluations();
  limitStates(context);
  context.audit.restore();
  // Regroup, so that the keys of cached transitions cover every slot that actions read before the checkpoint.
  control[CONTROL.groupsGrew] = 1;
  engine.transitions.regroup();
  control[CONTROL.depth] = control[CONTROL.levelCount] - 1;
  setChunk(context);
  engine.transitions.refresh();
  engine.space.table.refresh();
  if (!restoreStates(engine, checkpoint, SLOTS_FIRST)) throw new CapacityError("states");
  context.refresh();
}

/**
 * Tests that a sample of the restored states are still their own representatives, and throws if one is not. The search
 * would not recognize such a state when it reaches the state again. So any change to the choice of representatives
 * requires a new ENGINE number (src/base/formats.ts).
 */
function expectRepresentatives(context: WorkerContext): void {
  const { space, memory } = context.engine;
  for (const ids of context.statesAt(context.control[CONTROL.depth], TESTED_STATES)) {
    const representative = space.canonicalizer.representative(ids, memory.arena);
    if (ids.some((part, at) => part !== representative[at]))
      throw new Error("the saved states use a different encoding or symmetry reduction");
  }
}

function asCheckpointError(directory: string, error: Error): CheckpointError {
  if (error instanceof CheckpointError) return error;
  const what = `the checkpoint in ${directory}`;
  return error instanceof CapacityError
    ? new CheckpointError(`${what} needs more memory; raise ${MEMORY_SETTING}`, { hasRemedy: true })
    : new CheckpointError(
        `${what} is incompatible with this version of dscheck: ${error.message}; remove the directory and start over`,
      );
}
