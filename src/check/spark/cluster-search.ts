/**
 * The control loop of a breadth-first search on a cluster. The cluster stores the levels, expands each with any number
 * of processes, and keeps the new states as the next level. Committed levels survive the failure of those processes.
 */
import { CONTROL_WORDS } from "../../engine/store/memory.ts";
import type { SearchOptions, SearchResult } from "../../search/result.ts";
import type { Outcomes } from "../../search/result-data.ts";
import { type Ended, resultOf } from "../../search/summary.ts";
import type { Violation } from "../../walk/trace.ts";
import { type Counted, NOTHING, type Progressed, sumOf } from "./counts.ts";
import type { Level, Marked } from "./expander.ts";
import type { Found } from "./level-tables.ts";

/** The cluster that stores the levels. Each operation applies to a whole level. */
export interface Cluster {
  /** Returns the last committed progress, for resuming a search; null if there is none. */
  committed(): Promise<Progressed | null>;
  /** The number of partitions that states are divided into, by a hash of their content. */
  readonly partitions: number;
  /** Writes the first level. */
  begin(blocks: readonly Found[]): Promise<void>;
  /** Expands a level and writes the next one. Idempotent. */
  expand(level: Level): Promise<{ readonly counted: readonly Counted[]; readonly stateCount: number }>;
  /** Persists the progress, from which a resumed search continues. */
  commit(progressed: Progressed): Promise<void>;
  /**
   * Returns the states of `level` that lie on a shortest path to violation number `target`. `above` is the result of
   * this method for the next deeper level.
   */
  mark(level: Level, target: number, above: readonly Marked[]): Promise<readonly Marked[]>;
}

/** The methods of `Coordinator`, made asynchronous because it may run in another thread. */
export interface AsyncCoordinator {
  begin(partitions: number): Promise<{ readonly blocks: readonly Found[]; readonly progressed: Progressed }>;
  endOf(progressed: Progressed): Promise<number | null>;
  targets(progressed: Progressed): Promise<number[]>;
  explain(progressed: Progressed, target: number, marked: readonly (readonly Marked[])[]): Promise<Violation>;
  outcomes(progressed: Progressed, stop: number): Promise<Outcomes>;
}

/** `outcomes` is null if the spec failed. */
export type ClusterFound = Pick<Ended, "outcomes" | "violations" | "failure">;

/** Converts the cluster's findings into an ordinary SearchResult. */
export function resultOnCluster(
  found: ClusterFound,
  options: SearchOptions,
  spent: { readonly seconds: number; readonly peakBytes: number },
): SearchResult {
  const control = new Int32Array(CONTROL_WORDS);
  return resultOf({ ...found, control, memory: null, actions: [], givenUp: null }, options, spent);
}

export async function searchOn(
  cluster: Cluster,
  coordinator: AsyncCoordinator,
  onLevel: (progressed: Progressed) => void = () => {},
): Promise<ClusterFound> {
  let progressed = (await cluster.committed()) ?? (await begun(cluster, coordinator));
  let stop = await coordinator.endOf(progressed);
  while (stop === null) {
    onLevel(progressed);
    const { levels, notes } = progressed;
    const { counted, stateCount } = await cluster.expand({ depth: levels.length - 1, notes });
    const sum: Counted = [progressed, ...counted].reduce(sumOf, NOTHING);
    progressed = { ...sum, levels: [...levels, stateCount] };
    if (sum.failure !== null) return { outcomes: null, violations: [], failure: sum.failure };
    await cluster.commit(progressed);
    stop = await coordinator.endOf(progressed);
  }
  const violations: Violation[] = [];
  for (const [target, levelDepth] of (await coordinator.targets(progressed)).entries()) {
    const marked: (readonly Marked[])[] = [];
    for (let depth = levelDepth; depth >= 0; depth--)
      marked.unshift(await cluster.mark({ depth, notes: progressed.notes }, target, marked[0] ?? []));
    violations.push(await coordinator.explain(progressed, target, marked));
  }
  return { outcomes: await coordinator.outcomes(progressed, stop), violations, failure: null };
}

async function begun(cluster: Cluster, coordinator: AsyncCoordinator): Promise<Progressed> {
  const { blocks, progressed } = await coordinator.begin(cluster.partitions);
  await cluster.begin(blocks);
  await cluster.commit(progressed);
  return progressed;
}
