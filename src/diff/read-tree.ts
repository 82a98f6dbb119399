/**
 * Memoizes the evaluations of one spec function as a decision tree, for single-threaded code that works on values. (The
 * engine's own trees are in engine/evaluation/decision-tree.ts.)
 *
 * There is no flat cache key, because the next slot that a function reads depends on the values that it has read so
 * far. A node names the slot to read next, and has one edge for each value id seen there. A leaf holds the result. This
 * is sound because the function depends only on its reads (engine/evaluation/observe.ts).
 */
import { NotDeterministicError } from "../engine/evaluation/decision-tree.ts";

export interface TreeNode<Leaf> {
  /** The position that the function reads next. The owner of the tree defines what a position means. */
  readonly at: number;
  /** The children by value id: ids below FEW in the array, all others in the map. */
  readonly few: (TreeNode<Leaf> | TreeLeaf<Leaf> | undefined)[];
  readonly many: Map<number, TreeNode<Leaf> | TreeLeaf<Leaf>>;
}

/** Value ids below this limit are stored in a node's array, where a look-up costs only a few nanoseconds. */
export const FEW = 8192;

export interface TreeLeaf<Leaf> {
  readonly at: -1;
  readonly result: Leaf;
}

export class ReadTree<Leaf> {
  root: TreeNode<Leaf> | TreeLeaf<Leaf> | null = null;

  /** Stores a result under the sequence of reads that produced it. `idAt` returns the value id at a position. */
  add(reads: readonly number[], idAt: (at: number) => number, result: Leaf): void {
    const leaf: TreeLeaf<Leaf> = { at: -1, result };
    if (reads.length === 0) {
      this.root = leaf;
      return;
    }
    let node: TreeNode<Leaf>;
    if (this.root === null || this.root.at === -1) {
      node = { at: reads[0], few: [], many: new Map() };
      this.root = node;
    } else node = this.root as TreeNode<Leaf>;
    for (let n = 0; ; n++) {
      // Given the same values so far, a deterministic function must read the same position next.
      if (node.at !== reads[n]) throw new NotDeterministicError();
      const id = idAt(node.at);
      if (n === reads.length - 1) {
        put(node, id, leaf);
        return;
      }
      const next = id < FEW ? node.few[id] : node.many.get(id);
      if (next === undefined) {
        const made: TreeNode<Leaf> = { at: reads[n + 1], few: [], many: new Map() };
        put(node, id, made);
        node = made;
      } else if (next.at === -1) {
        throw new NotDeterministicError();
      } else node = next as TreeNode<Leaf>;
    }
  }
}

function put<Leaf>(node: TreeNode<Leaf>, id: number, child: TreeNode<Leaf> | TreeLeaf<Leaf>): void {
  if (id < FEW) node.few[id] = child;
  else node.many.set(id, child);
}
