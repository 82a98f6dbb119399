/** Evaluates an action in one state through the engine, and decodes the memoized row. */
import { BEYOND } from "../../engine/evaluation/decision-tree.ts";
import { ROW } from "../../engine/evaluation/evaluation-tree.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import { BFS } from "../../search/bfs/control.ts";
import type { BoxSpace } from "./box-space.ts";
import type { SlotView } from "./local-sets.ts";

export interface EvaluatedRow {
  /** The reads of the audit count too, so that it gets to see all their values. */
  readonly reads: readonly SlotView[];
  /** For each outcome: its writes; see `CompiledOutcome.steps`. */
  readonly writes: readonly Int32Array[];
  readonly threw: boolean;
  /** The bounds that the evaluation has hit, as bits. */
  readonly boundsHit: number;
}

/** Also records the bounds that the evaluation has hit. */
export function evaluatedRow(
  { engine, trees }: BoxSpace,
  instance: Instance,
  message: number,
  state: Int32Array,
): EvaluatedRow {
  const { transitions, memory, model } = engine;
  const start = transitions.evaluate(instance, message, state);
  const { rows } = transitions.trees;
  const boundsHit = rows[start + ROW.boundsHit];
  memory.control[BFS.boundsHit] |= boundsHit;
  const reads: SlotView[] = [];
  let at = start + ROW.reads;
  for (const end = at + rows[start + ROW.readCount]; at < end; at++) {
    // See `ActionEvaluations.idAt`.
    const read = rows[at] & (BEYOND - 1);
    reads.push(trees.view(read % model.slotCount, Math.max(-1, Math.floor(read / model.slotCount) - 2)));
  }
  return { reads, writes: writesInRow(rows, start), threw: rows[start + ROW.error] !== 0, boundsHit };
}

/** Returns the writes of each outcome of the row at `start`. */
export function writesInRow(rows: Int32Array, start: number): Int32Array[] {
  const writes: Int32Array[] = [];
  let at = start + ROW.reads + rows[start + ROW.readCount];
  for (let left = rows[start + ROW.outcomes]; left > 0; left--) {
    const end = at + 2 + 2 * rows[at + 1];
    writes.push(rows.slice(at + 2, end));
    at = end;
  }
  return writes;
}
