/** Gives the builders of traces access to a worker's search. */
import { initialStates } from "../bfs/initial-states.ts";
import { rangeOf } from "../bfs/levels.ts";
import type { WorkerContext } from "../context.ts";
import type { TraceContext } from "./counterexample.ts";

export function traceContext({ engine, disk, isOnDisk, resultData, audit }: WorkerContext): TraceContext {
  const { model, memory, parts, transitions, checks, findings, space } = engine;
  return {
    ...{ engine, model, memory, parts, transitions, checks, findings, space },
    initialStates: initialStates(engine),
    markOf(ids, depth) {
      if (isOnDisk) return disk!.marks.markOf(ids, depth);
      const state = space.find(ids);
      const [first, end] = rangeOf(memory, depth, space.table.roots.idCount);
      return state < first || state >= end ? 0 : memory.marks[state];
    },
    isSampled: resultData.isSampled,
    whyStuck: null,
    audit: audit.audit,
  };
}
