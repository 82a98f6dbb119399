/**
 * Finds the parts of a graph in which a run can stay for ever and be fair.
 *
 * States are stored under one of their names each, so who is who changes along a step: by the renaming that gives the
 * representative. A process is followed through these renamings. In a strongly connected component the processes of its
 * states fall into threads: whoever one can become by going round is the same thread. A fair run is in a component if each
 * thread that is weakly fair is somewhere not possible or is taken, and each that is strongly fair is taken, or nowhere
 * possible. Where a strong one is possible and never taken, a fair run cannot return; what is left without these states is
 * looked at again.
 *
 * Nothing but numbers: the graph, and how renamings act on it. Source: threaded graphs, Emerson, Sistla, "Utilizing symmetry
 * when model checking under fairness assumptions", TOPLAS 19, 1997, here without copies of states; Tarjan, "Depth-first
 * search and linear graph algorithms", SIAM Journal on Computing 1, 1972.
 */

/** States by number, with their steps and the fair processes that are possible. Those of state x are from first[x] on. */
export interface FairGraph {
  readonly size: number;
  readonly firstStep: Int32Array;
  readonly to: Int32Array;
  /** Rank of the renaming that gives the representative of the successor. */
  readonly rank: Int32Array;
  /** The process that takes the step; below 0 for nobody fair. */
  readonly by: Int32Array;
  readonly firstProcess: Int32Array;
  readonly process: Int32Array;
  /** Whether it is possible but for a bound. */
  readonly isRefused: Uint8Array;
}

/** How renamings act, by rank. */
export interface Renamings {
  readonly composed: (first: number, second: number) => number;
  readonly inverse: (rank: number) => number;
  readonly process: (process: number, rank: number) => number;
  /** By value of the property's parameters. */
  readonly values: (rank: number) => Int32Array;
}

export interface Sought {
  /** How many values the parameters of the property have; a node is state * valueCount + value. */
  readonly valueCount: number;
  /** The nodes in which a run may stay: 1 for each. */
  readonly region: Uint8Array;
  /** Nodes of which the run must come to one again and again; null for any. */
  readonly recurring: Uint8Array | null;
  /** Whether who is refused by a bound counts as possible. */
  readonly refusedCounts: boolean;
}

export class FairComponents {
  readonly #graph: FairGraph;
  readonly #renamings: Renamings;
  readonly #isStrong: (process: number) => boolean;
  #valueCount = 1;
  /** By node: the set that it belongs to, or 0. */
  #part = new Int32Array(0);
  #index = new Int32Array(0);
  #low = new Int32Array(0);
  /** By node: rank of the renaming from the names of its component's first node. */
  #tau = new Int32Array(0);

  constructor(graph: FairGraph, renamings: Renamings, isStrong: (process: number) => boolean) {
    this.#graph = graph;
    this.#renamings = renamings;
    this.#isStrong = isStrong;
  }

  /** All components in which a run can stay for ever and be fair, each as its nodes. */
  find({ valueCount, region, recurring, refusedCounts }: Sought): number[][] {
    const count = this.#graph.size * valueCount;
    this.#valueCount = valueCount;
    this.#part = new Int32Array(count);
    this.#index = new Int32Array(count);
    this.#low = new Int32Array(count);
    this.#tau = new Int32Array(count);
    const all: number[] = [];
    for (let node = 0; node < count; node++) if (region[node] === 1) all.push(node);
    const sets: (readonly number[])[] = [all];
    const found: number[][] = [];
    let last = 0;
    for (let set = sets.pop(); set !== undefined; set = sets.pop()) {
      const own = ++last;
      for (const node of set) this.#part[node] = own;
      for (const component of this.#split(set, own)) {
        const number = ++last;
        for (const node of component) this.#part[node] = number;
        const left = this.#fairPart(component, recurring, refusedCounts);
        if (left.length === component.length) {
          found.push(component);
          continue;
        }
        for (const node of component) this.#part[node] = 0;
        if (left.length > 0) sets.push(left);
      }
    }
    return found;
  }

  /** The node that a step leads to from a node. */
  #target(node: number, step: number): number {
    const { to, rank } = this.#graph;
    const value = node % this.#valueCount;
    const moved = rank[step] === 0 ? value : this.#renamings.values(rank[step])[value];
    return to[step] * this.#valueCount + moved;
  }

  /** The strongly connected components of a set of nodes that have a step within; Tarjan's, with a stack of its own. */
  #split(nodes: readonly number[], own: number): number[][] {
    const { firstStep } = this.#graph;
    const part = this.#part;
    const index = this.#index;
    const low = this.#low;
    const components: number[][] = [];
    const open: number[] = [];
    const path: number[] = [];
    const next: number[] = [];
    for (const node of nodes) index[node] = 0;
    let count = 0;
    const enter = (node: number): void => {
      index[node] = low[node] = ++count;
      open.push(node);
      path.push(node);
      next.push(firstStep[Math.floor(node / this.#valueCount)]);
    };
    for (const root of nodes) {
      if (index[root] !== 0) continue;
      enter(root);
      while (path.length > 0) {
        const node = path.at(-1)!;
        const step = next.at(-1)!;
        if (step < firstStep[Math.floor(node / this.#valueCount) + 1]) {
          next[next.length - 1] = step + 1;
          const target = this.#target(node, step);
          if (part[target] !== own) continue;
          if (index[target] === 0) enter(target);
          else low[node] = Math.min(low[node], index[target]);
          continue;
        }
        path.pop();
        next.pop();
        if (path.length > 0) low[path.at(-1)!] = Math.min(low[path.at(-1)!], low[node]);
        if (low[node] !== index[node]) continue;
        const component = open.splice(open.lastIndexOf(node));
        // Nodes that are done belong to no set, so that no step into them counts.
        for (const member of component) part[member] = 0;
        if (component.length > 1 || this.#hasLoop(node)) components.push(component);
      }
    }
    return components;
  }

  #hasLoop(node: number): boolean {
    const { firstStep } = this.#graph;
    const state = Math.floor(node / this.#valueCount);
    for (let step = firstStep[state]; step < firstStep[state + 1]; step++)
      if (this.#target(node, step) === node) return true;
    return false;
  }

  /** The nodes of a component in which a fair run may stay: all, if one can go through all of them; none, if none can. */
  #fairPart(
    component: readonly number[],
    recurring: Uint8Array | null,
    refusedCounts: boolean,
  ): readonly number[] {
    if (recurring !== null && !component.some((node) => recurring[node] === 1)) return [];
    const { firstStep, by, firstProcess, process, isRefused } = this.#graph;
    const inside = this.#part[component[0]];
    const threadOf = this.#threadsOf(component);
    const taken = new Set<number>();
    const possible = new Map<number, number>();
    const state = (node: number): number => Math.floor(node / this.#valueCount);
    for (const node of component) {
      const x = state(node);
      for (let step = firstStep[x]; step < firstStep[x + 1]; step++)
        if (by[step] >= 0 && this.#part[this.#target(node, step)] === inside)
          taken.add(threadOf(by[step], node).key);
      for (let at = firstProcess[x]; at < firstProcess[x + 1]; at++) {
        if (isRefused[at] === 1 && !refusedCounts) continue;
        const { key } = threadOf(process[at], node);
        possible.set(key, (possible.get(key) ?? 0) + 1);
      }
    }
    const starved = new Set<number>();
    for (const [key, count] of possible) {
      if (taken.has(key)) continue;
      if (this.#isStrong(key)) starved.add(key);
      // It is never not possible if it is possible under each of its names in each node.
      else if (count === component.length * threadOf(key, component[0]).size) return [];
    }
    if (starved.size === 0) return component;
    return component.filter((node) => {
      const x = state(node);
      for (let at = firstProcess[x]; at < firstProcess[x + 1]; at++)
        if ((isRefused[at] === 0 || refusedCounts) && starved.has(threadOf(process[at], node).key))
          return false;
      return true;
    });
  }

  /** Says of a process of a node which thread it belongs to, by its least process in the first node, and how many these are. */
  #threadsOf(
    component: readonly number[],
  ): (process: number, node: number) => { readonly key: number; readonly size: number } {
    const { firstStep, rank } = this.#graph;
    const { composed, inverse, process: renamed } = this.#renamings;
    const tau = this.#tau;
    const inside = this.#part[component[0]];
    for (const node of component) tau[node] = -1;
    tau[component[0]] = 0;
    const todo = [component[0]];
    /** What going round does to the names of the first node. */
    const rounds = new Set<number>();
    for (let node = todo.pop(); node !== undefined; node = todo.pop()) {
      const x = Math.floor(node / this.#valueCount);
      for (let step = firstStep[x]; step < firstStep[x + 1]; step++) {
        const target = this.#target(node, step);
        if (this.#part[target] !== inside) continue;
        const there = composed(tau[node], rank[step]);
        if (tau[target] === -1) {
          tau[target] = there;
          todo.push(target);
        } else if (tau[target] !== there) rounds.add(composed(there, inverse(tau[target])));
      }
    }
    const threads = new Map<number, { readonly key: number; readonly size: number }>();
    return (process, node) => {
      const first = tau[node] === 0 ? process : renamed(process, inverse(tau[node]));
      const known = threads.get(first);
      if (known !== undefined) return known;
      const orbit = new Set([first]);
      for (const member of orbit) for (const round of rounds) orbit.add(renamed(member, round));
      const thread = { key: Math.min(...orbit), size: orbit.size };
      for (const member of orbit) threads.set(member, thread);
      return thread;
    };
  }
}
