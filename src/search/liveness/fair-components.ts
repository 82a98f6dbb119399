/**
 * Finds the components of a graph in which a fair behaviour can stay forever.
 *
 * The graph holds only representatives, so each step renames the processes by a permutation. Going around a cycle may
 * thus turn one process into another. Within a strongly connected component, processes related in this way form a
 * "thread". The component is fair if both of these hold:
 * - Each weakly fair thread takes a step, or is disabled somewhere.
 * - Each strongly fair thread takes a step, or is enabled nowhere.
 * If a strongly fair thread is enabled but never taken, the states that enable it are removed, and the rest is searched
 * again.
 *
 * The file works only on numbers. Source: the threaded graphs of Emerson, Sistla, "Utilizing symmetry when model
 * checking under fairness assumptions", TOPLAS 19, 1997, here without copies of states.
 */
import { componentFinder } from "../../base/components.ts";

/** A graph in adjacency arrays. State x's steps start at firstStep[x], and its fair processes at firstProcess[x]. */
export interface FairGraph {
  readonly size: number;
  readonly firstStep: Int32Array;
  readonly to: Int32Array;
  /** The rank of the permutation that maps the successor to its representative. */
  readonly rank: Int32Array;
  /** The process that takes the step; negative if the step is not fair. */
  readonly by: Int32Array;
  readonly firstProcess: Int32Array;
  readonly process: Int32Array;
  /** 1 if the process is blocked only by a bound. */
  readonly isRefused: Uint8Array;
}

/** The operations on permutations, which are identified by rank. */
export interface PermutationGroup {
  readonly composed: (first: number, second: number) => number;
  readonly inverse: (rank: number) => number;
  readonly process: (process: number, rank: number) => number;
  /** Returns how a permutation maps the instances of the property, by ordinal. */
  readonly values: (rank: number) => Int32Array;
}

export interface FairCycleQuery {
  /** The number of instances of the property. A node is state * valueCount + instance. */
  readonly valueCount: number;
  /** 1 for each node in which the behaviour may stay. */
  readonly region: Uint8Array;
  /** The behaviour must visit one of these nodes infinitely often; null for no such condition. */
  readonly recurring: Uint8Array | null;
  /** Whether a process counts as enabled if it is blocked only by a bound. */
  readonly refusedCounts: boolean;
  readonly isStrong: (process: number) => boolean;
}

/** Returns the nodes of each component in which a fair behaviour can stay forever. */
export function fairComponents(
  graph: FairGraph,
  renamings: PermutationGroup,
  sought: FairCycleQuery,
): Int32Array[] {
  const { firstStep, to, rank, by, firstProcess, process, isRefused } = graph;
  const { valueCount, region, recurring, refusedCounts, isStrong } = sought;
  const nodeCount = graph.size * valueCount;
  const stateOf = (node: number): number => Math.floor(node / valueCount);
  const startOf = (node: number): number => firstStep[stateOf(node)];
  const endOf = (node: number): number => firstStep[stateOf(node) + 1];
  const componentsOf = componentFinder({ nodeCount, startOf, endOf, targetOf });
  /** Indexed by node. Equals `stamp` for the nodes of the current component. */
  const marks = new Int32Array(nodeCount);
  let stamp = 0;
  /** For each node: the rank of the composed permutations of the steps on one path from the component's first node. */
  const tau = new Int32Array(nodeCount);
  const all: number[] = [];
  for (let node = 0; node < nodeCount; node++) if (region[node] === 1) all.push(node);
  const sets: Int32Array[] = [Int32Array.from(all)];
  const found: Int32Array[] = [];
  for (let set = sets.pop(); set !== undefined; set = sets.pop())
    for (const component of componentsOf(set, () => true)) {
      if (component.length === 1 && !hasLoop(component[0])) continue;
      stamp++;
      for (const node of component) marks[node] = stamp;
      const left = fairPart(component);
      if (left?.length === component.length) found.push(component);
      else if (left !== null) sets.push(left);
    }
  return found;

  function targetOf(node: number, step: number): number {
    const value = node % valueCount;
    const moved = rank[step] === 0 ? value : renamings.values(rank[step])[value];
    return to[step] * valueCount + moved;
  }

  function hasLoop(node: number): boolean {
    for (let step = startOf(node); step < endOf(node); step++) if (targetOf(node, step) === node) return true;
    return false;
  }

  /** Returns the whole component if it is fair, null if it has no fair cycle, and else the nodes to search again. */
  function fairPart(component: Int32Array): Int32Array | null {
    if (recurring !== null && !component.some((node) => recurring[node] === 1)) return null;
    const threadOf = threadsOf(component);
    const taken = new Set<number>();
    const possible = new Map<number, number>();
    for (const node of component) {
      const x = stateOf(node);
      for (let step = firstStep[x]; step < firstStep[x + 1]; step++)
        if (by[step] >= 0 && marks[targetOf(node, step)] === stamp) taken.add(threadOf(by[step], node).key);
      for (let at = firstProcess[x]; at < firstProcess[x + 1]; at++) {
        if (isRefused[at] === 1 && !refusedCounts) continue;
        const { key } = threadOf(process[at], node);
        possible.set(key, (possible.get(key) ?? 0) + 1);
      }
    }
    const starved = new Set<number>();
    for (const [key, count] of possible) {
      if (taken.has(key)) continue;
      if (isStrong(key)) starved.add(key);
      // An untaken weakly fair thread makes the component unfair if all its processes are enabled in every node.
      else if (count === component.length * threadOf(key, component[0]).size) return null;
    }
    if (starved.size === 0) return component;
    return component.filter((node) => {
      const x = stateOf(node);
      for (let at = firstProcess[x]; at < firstProcess[x + 1]; at++)
        if ((isRefused[at] === 0 || refusedCounts) && starved.has(threadOf(process[at], node).key))
          return false;
      return true;
    });
  }

  /**
   * Returns a function that finds the thread of a process (see the top of this file). `size` is the number of processes
   * in the thread. `key` identifies the thread. It is the least number among those processes, after they are renamed to
   * the names that they have in the component's first node.
   */
  function threadsOf(
    component: Int32Array,
  ): (process: number, node: number) => { readonly key: number; readonly size: number } {
    const { composed, inverse, process: renamed } = renamings;
    for (const node of component) tau[node] = -1;
    tau[component[0]] = 0;
    const todo = [component[0]];
    /** The permutations that the cycles through the first node apply. */
    const permutations = new Set<number>();
    for (let node = todo.pop(); node !== undefined; node = todo.pop()) {
      for (let step = startOf(node); step < endOf(node); step++) {
        const target = targetOf(node, step);
        if (marks[target] !== stamp) continue;
        const there = composed(tau[node], rank[step]);
        if (tau[target] === -1) {
          tau[target] = there;
          todo.push(target);
        } else if (tau[target] !== there) permutations.add(composed(there, inverse(tau[target])));
      }
    }
    const threads = new Map<number, { readonly key: number; readonly size: number }>();
    return (process, node) => {
      const first = tau[node] === 0 ? process : renamed(process, inverse(tau[node]));
      const known = threads.get(first);
      if (known !== undefined) return known;
      const orbit = new Set([first]);
      for (const member of orbit)
        for (const permutation of permutations) orbit.add(renamed(member, permutation));
      const thread = { key: Math.min(...orbit), size: orbit.size };
      for (const member of orbit) threads.set(member, thread);
      return thread;
    };
  }
}
