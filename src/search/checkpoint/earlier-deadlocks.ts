/**
 * Looks for deadlocks among the states that dscheck 0.10.0 or earlier has expanded. Those releases accepted every state
 * with a fault, a step that changes nothing, or a blocked step. Their counters do not show all such states, so each
 * state is judged again. Runs once, in the serial section, when the search resumes.
 */
import { CONTROL, STATS } from "../../engine/store/memory.ts";
import type { WorkerContext } from "../context.ts";
import type { StoredSearch } from "./checkpoint.ts";

export function findEarlierDeadlocks(context: WorkerContext, { counted, isAtStart }: StoredSearch): void {
  const { engine, control, options } = context;
  if ("excused" in counted || !options.deadlock || engine.model.frontEnd !== null) return;
  const last = control[CONTROL.depth];
  // A partly expanded level is judged as a whole. So the search may count some of its excused states twice.
  for (let depth = 0; depth < (isAtStart ? last : last + 1); depth++) {
    // A finding takes its depth from this word.
    control[CONTROL.depth] = depth;
    for (const ids of context.statesAt(depth, Number.POSITIVE_INFINITY)) judge(context, ids);
  }
  control[CONTROL.depth] = last;
  context.refresh();
}

function judge({ engine, stats }: WorkerContext, ids: Int32Array): void {
  const { parts, tree, transitions, findings } = engine;
  parts.resizeIfNeeded();
  if (tree.needsResizing) {
    tree.makeRoom();
    tree.refresh();
  }
  const standstill = transitions.deadlocks.standstillIn(ids);
  if (standstill === "bound") stats[STATS.excused]++;
  if (standstill === "deadlock") findings.noteDeadlock();
}
