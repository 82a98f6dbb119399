/**
 * Looks for deadlocks among the states that an earlier release has expanded, by judging each state again. Up to 0.10.0,
 * every state with a fault, a step that changes nothing, or a blocked step was accepted, and not counted. In 1.0.0, any
 * false `within` excused a state. Runs once, in the serial section, when the search resumes.
 */
import { CONTROL, STATS } from "../../engine/store/memory.ts";
import type { WorkerContext } from "../context.ts";
import type { Checkpoint } from "./checkpoint.ts";

/** The first engine in which a bound excuses a state only if a higher bound would enable a step. */
const RAISES_BOUNDS_SINCE = 20;

export function findEarlierDeadlocks(context: WorkerContext, checkpoint: Checkpoint): void {
  const { engine, control, options, stats } = context;
  const { counted, isAtStart } = checkpoint.search;
  const mayDiffer =
    checkpoint.engine < RAISES_BOUNDS_SINCE && counted.excused > 0 && engine.model.bounds.length > 0;
  if (("excused" in counted && !mayDiffer) || !options.deadlock || engine.model.frontEnd !== null) return;
  stats[STATS.excused] -= counted.excused ?? 0;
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
