/**
 * Evaluates a function of states on all states of a box. A decision tree memoizes the function by its reads, and each
 * read splits one set. So the cost depends on the number of different values that the function reads, not on the number
 * of states. A missing branch is filled by one evaluation on a state of the box, through the engine and its audit.
 *
 * The engine's own trees would not do, because they are cleared when they are full, and their leaves are plain rows.
 */

import { assert } from "../../base/assert.ts";
import type { Engine } from "../../engine/engine.ts";
import { type FieldMask, positionsOf } from "./field-mask.ts";
import type { Box, LocalSets, SlotView } from "./local-sets.ts";
import type { Locality } from "./locality.ts";
import type { Outboxes } from "./outboxes.ts";
import { ABSENT, PairMap } from "./tables.ts";

/** An evaluation in one state. The result must be the same in every state that agrees with it on the reads. */
export interface LeafEvaluation<Leaf> {
  readonly reads: readonly SlotView[];
  /** Gets all reads on the path to the leaf, which may be more than `reads`. */
  readonly leaf: (reads: readonly SlotView[]) => Leaf;
}

export interface BoxTree<Leaf> {
  readonly root: TreeNode<Leaf>;
  readonly evaluate: (state: Int32Array) => LeafEvaluation<Leaf>;
  readonly isWanted: ((part: Box) => boolean) | null;
}

/** A node has a read, a leaf, or neither if no state has reached it yet. */
interface TreeNode<Leaf> {
  readonly id: number;
  readonly parent: TreeNode<Leaf> | null;
  read: SlotView | null;
  leaf: Leaf | undefined;
  /** The first child and its value. Most nodes have no other. */
  first: TreeNode<Leaf> | null;
  firstValue: number;
}

export class BoxTrees {
  /** By component: how many reads all walks have made. */
  readonly #readCounts: Float64Array;
  readonly #engine: Engine;
  readonly #sets: LocalSets;
  readonly #outboxes: Outboxes;
  readonly #locality: Locality;
  readonly #nodes: TreeNode<unknown>[] = [];
  readonly #edges = new PairMap();

  constructor(engine: Engine, sets: LocalSets, outboxes: Outboxes, locality: Locality) {
    this.#locality = locality;
    this.#engine = engine;
    this.#sets = sets;
    this.#outboxes = outboxes;
    this.#readCounts = new Float64Array(sets.components.count);
  }

  tree<Leaf>(evaluate: BoxTree<Leaf>["evaluate"], isWanted: BoxTree<Leaf>["isWanted"] = null): BoxTree<Leaf> {
    return { root: this.#node<Leaf>(null), evaluate, isWanted };
  }

  /** Returns the view of a slot's value, or of one of its fields. */
  view(slot: number, field = -1): SlotView {
    return this.#sets.view(this.#sets.components.cellAt[slot], field);
  }

  views(slot: number, fields: FieldMask): SlotView[] {
    return positionsOf(fields).map((field) => this.view(slot, field));
  }

  /** Returns a number that grows whenever a walk reads another component than this one. */
  readsOutside(component: number): number {
    let count = 0;
    for (let other = 0; other < this.#readCounts.length; other++)
      if (other !== component) count += this.#readCounts[other];
    return count;
  }

  /**
   * Calls `visit` for each result. The box then has the states with that result; it is restored afterwards. The walk skips
   * the parts of the box that the tree's `isWanted` refuses.
   */
  walk<Leaf>(tree: BoxTree<Leaf>, box: Box, visit: (leaf: Leaf) => void): void {
    this.#walkFrom(tree.root, tree, box, visit);
  }

  /**
   * Returns the result for the first members of the sets; null if the function makes a read that `isAllowed` refuses.
   * `isAllowed` must refuse the links that have an outbox.
   */
  follow<Leaf>(tree: BoxTree<Leaf>, box: Box, isAllowed: (read: SlotView) => boolean): Leaf | null {
    for (let node = tree.root; ;) {
      if (node.read === null && node.leaf === undefined) this.#extend(node, tree, box);
      const { read } = node;
      if (read === null) return node.leaf!;
      if (!isAllowed(read)) return null;
      node = this.#child(node, this.#sets.valueOf(this.#sets.firstOf(box[read.cell.component]), read));
    }
  }

  /** Grows the engine's tables if they are filling up. Call it only between evaluations. */
  makeRoom(): void {
    const { parts, tree } = this.#engine;
    parts.resizeIfNeeded();
    if (!tree.needsResizing) return;
    tree.makeRoom();
    tree.refresh();
  }

  #walkFrom<Leaf>(node: TreeNode<Leaf>, tree: BoxTree<Leaf>, box: Box, visit: (leaf: Leaf) => void): void {
    if (node.read === null && node.leaf === undefined) this.#extend(node, tree, box);
    if (node.read === null) return visit(node.leaf!);
    const outbox = this.#sets.components.outboxAt[node.read.cell.slot];
    if (outbox === null) return this.#branch(node, tree, box, visit);
    this.#readCounts[outbox.component]++;
    this.#outboxes.flush(box, outbox, () => this.#branch(node, tree, box, visit));
  }

  #branch<Leaf>(node: TreeNode<Leaf>, tree: BoxTree<Leaf>, box: Box, visit: (leaf: Leaf) => void): void {
    const sets = this.#sets;
    const read = node.read!;
    const { component } = read.cell;
    const set = box[component];
    this.#readCounts[component]++;
    if (sets.sets.lengthOf(set) === 1)
      return this.#walkFrom(this.#child(node, sets.valueOf(sets.firstOf(set), read)), tree, box, visit);
    const cases = sets.split(set, read);
    for (let at = 0, end = sets.splits.lengthOf(cases); at < end; at += 2) {
      box[component] = sets.splits.at(cases, at + 1);
      if (tree.isWanted !== null && !tree.isWanted(box)) continue;
      this.#walkFrom(this.#child(node, sets.splits.at(cases, at)), tree, box, visit);
    }
    box[component] = set;
  }

  /** Adds the path of one state of the box below a node. */
  #extend<Leaf>(from: TreeNode<Leaf>, tree: BoxTree<Leaf>, box: Box): void {
    this.makeRoom();
    const state = this.#outboxes.stateOf(box);
    const { reads, leaf } = tree.evaluate(state);
    this.#locality.noteReads(reads);
    const path: SlotView[] = [];
    for (let above = from.parent; above !== null; above = above.parent) path.push(above.read!);
    let node = from;
    for (const read of reads) {
      if (path.includes(read)) continue;
      path.push(read);
      node.read = read;
      node = this.#child(node, this.#sets.valueIn(state[read.cell.slot], read));
    }
    node.leaf = leaf(path);
    assert(node.leaf !== undefined, "an evaluation gives a leaf");
  }

  #child<Leaf>(node: TreeNode<Leaf>, value: number): TreeNode<Leaf> {
    if (node.first === null) {
      node.first = this.#node(node);
      node.firstValue = value;
    }
    if (node.firstValue === value) return node.first;
    const known = this.#edges.get(node.id, value);
    const id = known !== ABSENT ? known : this.#edges.set(node.id, value, this.#node(node).id);
    return this.#nodes[id] as TreeNode<Leaf>;
  }

  #node<Leaf>(parent: TreeNode<Leaf> | null): TreeNode<Leaf> {
    const node = { id: this.#nodes.length, parent, read: null, leaf: undefined, first: null, firstValue: 0 };
    this.#nodes.push(node);
    return node;
  }
}
