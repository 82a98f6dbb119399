/**
 * The control loop of a breadth-first search on a cluster. The cluster stores the levels, expands each with any number
 * of processes, and keeps the new states as the next level. Committed levels survive the failure of those processes.
 */

import type { Violation } from "../engine/step/trace.ts";
import { CONTROL_WORDS } from "../engine/store/memory.ts";
import type { SearchOptions } from "../search/options.ts";
import type { Unjudged } from "../search/result.ts";
import { type Ended, resultOf } from "../search/summary.ts";
import type { PartitionBlock } from "./blocks/exchange.ts";
import type { Coordinator } from "./coordinator.ts";
import { type Counted, NOTHING, type Progressed, progressOf, sumOf } from "./counts.ts";
import type { LevelToExpand, Marked } from "./expander.ts";

/** The counts of the tasks that expanded a level, and the number of new states. */
export interface ExpandedLevel {
  readonly counted: readonly Counted[];
  readonly stateCount: number;
}

/** The cluster that stores the levels. Each operation applies to a whole level. */
export interface LevelStore {
  /** Returns the last committed progress, for resuming a search; null if there is none. */
  committed(): Promise<Progressed | null>;
  /** The number of partitions that states are divided into, by a hash of their content. */
  readonly partitions: number;
  /** Writes the first level. */
  begin(blocks: readonly PartitionBlock[]): Promise<void>;
  /** Expands a level and writes the next one. `widths` has the state count of each stored level. Idempotent. */
  expand(level: LevelToExpand, widths: readonly number[]): Promise<ExpandedLevel>;
  /** Persists the progress, from which a resumed search continues. */
  commit(progressed: Progressed): Promise<void>;
  /**
   * Returns the states of `level` that lie on a shortest path to violation number `target`. `above` is the result of
   * this method for the next deeper level.
   */
  mark(level: LevelToExpand, target: number, above: readonly Marked[]): Promise<readonly Marked[]>;
}

/** Calls a method of the Coordinator, which may run in another thread. */
export type AskCoordinator = <Name extends keyof Coordinator>(
  name: Name,
  ...given: Parameters<Coordinator[Name]>
) => Promise<ReturnType<Coordinator[Name]>>;

/** `outcomes` is null if the spec failed. */
export type ClusterFound = Pick<Ended, "outcomes" | "violations" | "failure">;

/** Converts the cluster's findings into the result of an ordinary search. */
export function resultOnCluster(
  found: ClusterFound,
  options: SearchOptions,
  spent: { readonly seconds: number; readonly peakBytes: number },
): Unjudged {
  const control = new Int32Array(CONTROL_WORDS);
  return resultOf({ ...found, control, memory: null, actions: [], givenUp: null }, options, spent);
}

export async function searchOn(
  cluster: LevelStore,
  ask: AskCoordinator,
  onLevel: (progressed: Progressed) => void = () => {},
): Promise<ClusterFound> {
  let progressed = (await cluster.committed()) ?? (await begun(cluster, ask));
  let stop = await ask("endOf", progressed);
  while (stop === null) {
    onLevel(progressed);
    const { levels, notes } = progressed;
    const { counted, stateCount } = await cluster.expand({ depth: levels.length - 1, notes }, levels);
    const sum: Counted = [progressed, ...counted].reduce(sumOf, NOTHING);
    progressed = { ...sum, levels: [...levels, stateCount] };
    if (sum.failure !== null) return { outcomes: null, violations: [], failure: sum.failure };
    const { queued } = progressOf(progressed);
    if (queued !== stateCount)
      throw new Error(`bug in dscheck: ${queued} states are queued on the cluster, instead of ${stateCount}`);
    await cluster.commit(progressed);
    stop = await ask("endOf", progressed);
  }
  const violations: Violation[] = [];
  for (const [target, levelDepth] of (await ask("targets", progressed)).entries()) {
    const marked: (readonly Marked[])[] = [];
    for (let depth = levelDepth; depth >= 0; depth--)
      marked.unshift(await cluster.mark({ depth, notes: progressed.notes }, target, marked[0] ?? []));
    violations.push(await ask("explain", progressed, target, marked));
  }
  return { outcomes: await ask("outcomes", progressed, stop), violations, failure: null };
}

async function begun(cluster: LevelStore, ask: AskCoordinator): Promise<Progressed> {
  const { blocks, progressed } = await ask("begin", cluster.partitions);
  await cluster.begin(blocks);
  await cluster.commit(progressed);
  return progressed;
}
