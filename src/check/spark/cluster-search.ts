/**
 * Breadth-first search whose levels are kept by a cluster. The cluster expands a level with as many processes as it
 * likes, and makes the states that are new the next level. What it has committed is kept, whatever becomes of the
 * processes. This file decides what is done next; it sees no states.
 */

import { CONTROL_WORDS } from "../../engine/store/memory.ts";
import type { SearchFailure, SearchOptions, SearchResult } from "../../search/result.ts";
import type { Outcomes } from "../../search/result-data.ts";
import { resultOf } from "../../search/summary.ts";
import type { Violation } from "../../walk/trace.ts";
import { type Counted, NOTHING, type Progressed, sumOf } from "./counts.ts";
import type { Level, Marked } from "./expander.ts";
import type { Found } from "./level-tables.ts";

/** The cluster that keeps the levels. Each answer is about a level as a whole. */
export interface Cluster {
  /** Returns what was committed before, for a search that is resumed; null if there is nothing. */
  committed(): Promise<Progressed | null>;
  /** The number of partitions that states are divided into, by a hash of their content. */
  readonly partitions: number;
  /** Writes the first level. */
  begin(blocks: readonly Found[]): Promise<void>;
  /** Expands a level, and writes the next one. If it is asked again, it writes the same. */
  expand(level: Level): Promise<{ readonly counted: readonly Counted[]; readonly stateCount: number }>;
  /** Stores how far the search has come. A search that is resumed goes on from here. */
  commit(progressed: Progressed): Promise<void>;
  /** Returns the states of a level that are on shortest ways to a finding. `above`: those of the next level. */
  mark(level: Level, target: number, above: readonly Marked[]): Promise<readonly Marked[]>;
}

/** The methods of `Coordinator`, which may be in a thread of its own. */
export interface AskedHead {
  begin(partitions: number): Promise<{ readonly blocks: readonly Found[]; readonly progressed: Progressed }>;
  endOf(progressed: Progressed): Promise<number | null>;
  targets(progressed: Progressed): Promise<number[]>;
  explain(progressed: Progressed, target: number, marked: readonly (readonly Marked[])[]): Promise<Violation>;
  outcomes(progressed: Progressed, stop: number): Promise<Outcomes>;
}

export interface ClusterFound {
  /** Null if the spec failed. */
  readonly outcomes: Outcomes | null;
  readonly violations: readonly Violation[];
  readonly failure: SearchFailure | null;
}

/** Returns the result in the form that every search has. */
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
  head: AskedHead,
  onLevel: (progressed: Progressed) => void = () => {},
): Promise<ClusterFound> {
  let progressed = (await cluster.committed()) ?? (await begun(cluster, head));
  let stop = await head.endOf(progressed);
  while (stop === null) {
    onLevel(progressed);
    const { levels, notes } = progressed;
    const { counted, stateCount } = await cluster.expand({ depth: levels.length - 1, notes });
    const sum: Counted = [progressed, ...counted].reduce(sumOf, NOTHING);
    progressed = { ...sum, levels: [...levels, stateCount] };
    if (sum.failure !== null) return { outcomes: null, violations: [], failure: sum.failure };
    await cluster.commit(progressed);
    stop = await head.endOf(progressed);
  }
  const violations: Violation[] = [];
  for (const [target, levelDepth] of (await head.targets(progressed)).entries()) {
    const marked: (readonly Marked[])[] = [];
    for (let depth = levelDepth; depth >= 0; depth--)
      marked.unshift(await cluster.mark({ depth, notes: progressed.notes }, target, marked[0] ?? []));
    violations.push(await head.explain(progressed, target, marked));
  }
  return { outcomes: await head.outcomes(progressed, stop), violations, failure: null };
}

async function begun(cluster: Cluster, head: AskedHead): Promise<Progressed> {
  const { blocks, progressed } = await head.begin(cluster.partitions);
  await cluster.begin(blocks);
  await cluster.commit(progressed);
  return progressed;
}
