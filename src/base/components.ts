/**
 * Finds the strongly connected components of subgraphs, without recursion.
 * Source: Tarjan, "Depth-first search and linear graph algorithms", SIAM Journal on Computing 1, 1972.
 */

/** A graph whose nodes are the numbers below `nodeCount`. A node's edges are numbered from `startOf` to `endOf` - 1. */
interface Graph {
  readonly nodeCount: number;
  readonly startOf: (node: number) => number;
  readonly endOf: (node: number) => number;
  readonly targetOf: (node: number, edge: number) => number;
}

export type EdgeTest = (node: number, edge: number) => boolean;

/** Marks a node in `index` that is outside the subgraph, or whose component is already complete. */
const DONE = 2 ** 31 - 1;

/**
 * Returns a function that yields the components of the subgraph formed by `nodes` and the edges that `passes` accepts.
 * The nodes of each component are sorted. The function is reentrant: the caller may split a component while iterating.
 */
export function componentFinder({ nodeCount, startOf, endOf, targetOf }: Graph) {
  const index = new Int32Array(nodeCount).fill(DONE);
  const low = new Int32Array(nodeCount);
  const nextEdge = new Int32Array(nodeCount);

  function split(nodes: Int32Array, passes: EdgeTest): { members: Int32Array; ends: number[] } {
    const members = new Int32Array(nodes.length);
    const ends: number[] = [];
    const open: number[] = [];
    const path: number[] = [];
    let [entered, done] = [0, 0];
    const enter = (node: number): void => {
      index[node] = low[node] = ++entered;
      nextEdge[node] = startOf(node);
      open.push(node);
      path.push(node);
    };
    for (const node of nodes) index[node] = 0;
    for (const root of nodes) {
      if (index[root] === 0) enter(root);
      while (path.length > 0) {
        const node = path[path.length - 1];
        const edge = nextEdge[node]++;
        if (edge < endOf(node)) {
          const target = targetOf(node, edge);
          if (index[target] === DONE || !passes(node, edge)) continue;
          if (index[target] === 0) enter(target);
          else low[node] = Math.min(low[node], index[target]);
          continue;
        }
        path.pop();
        if (low[node] !== index[node]) {
          const parent = path[path.length - 1];
          low[parent] = Math.min(low[parent], low[node]);
          continue;
        }
        while (index[node] !== DONE) {
          const member = open.pop()!;
          index[member] = DONE;
          members[done++] = member;
        }
        ends.push(done);
      }
    }
    return { members, ends };
  }

  return function* (nodes: Int32Array, passes: EdgeTest): Generator<Int32Array> {
    const { members, ends } = split(nodes, passes);
    // Yield in reverse, so that the components nearest to the initial nodes come first.
    for (let at = ends.length - 1; at >= 0; at--) yield members.subarray(ends[at - 1] ?? 0, ends[at]).sort();
  };
}
