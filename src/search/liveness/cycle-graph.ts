/** Builds the graph in which fair-scc-check.ts looks for fair components. */

import type { Engine } from "../../engine/engine.ts";
import type { FairGraph } from "./fair-components.ts";
import type { FairSteps } from "./fair-steps.ts";
import type { LivenessNodes } from "./nodes.ts";
import { throwIfStopped } from "./stopping.ts";

/** The states that may lie on cycles. `states` holds their ids, and `refusedBy` the bounds that block each process. */
export interface CycleGraph extends FairGraph {
  readonly states: Int32Array;
  readonly refusedBy: Int32Array;
}

/**
 * Returns the graph of the states that may lie on cycles, which are the states that trimming.ts did not remove.
 * Overwrites the in-degrees in `nodes`.
 */
export function cycleGraph({ space, memory }: Engine, nodes: LivenessNodes, steps: FairSteps): CycleGraph {
  const ids = new Int32Array(space.from.length);
  const { table } = space;
  const { words } = nodes;
  const states: number[] = [];
  const count = nodes.stateEnd;
  // The in-degree is no longer needed, so its word now holds the state's number in the graph, from 1.
  for (let state = 0; state < count; state++)
    if (words[nodes.countAt(state)] > 0 && table.has(state)) words[nodes.countAt(state)] = states.push(state);
  const [firstStep, to, rank, by]: number[][] = [[0], [], [], []];
  const [firstProcess, process, isRefused, refusedBy]: number[][] = [[0], [], [], []];
  for (const state of states) {
    throwIfStopped(memory);
    table.load(state, ids);
    const outgoing = steps.of(ids);
    for (const change of outgoing.changes) {
      const found = space.locate(change.to);
      const number = nodes.covers(found.state) ? words[nodes.countAt(found.state)] : 0;
      if (number <= 0) continue;
      to.push(number - 1);
      rank.push(found.rank);
      by.push(change.process);
    }
    firstStep.push(to.length);
    for (const one of [...outgoing.possible, ...outgoing.refused.keys()]) {
      process.push(one);
      isRefused.push(outgoing.refused.has(one) ? 1 : 0);
      refusedBy.push(outgoing.refused.get(one) ?? 0);
    }
    firstProcess.push(process.length);
  }
  return {
    size: states.length,
    states: Int32Array.from(states),
    firstStep: Int32Array.from(firstStep),
    to: Int32Array.from(to),
    rank: Int32Array.from(rank),
    by: Int32Array.from(by),
    firstProcess: Int32Array.from(firstProcess),
    process: Int32Array.from(process),
    isRefused: Uint8Array.from(isRefused),
    refusedBy: Int32Array.from(refusedBy),
  };
}
