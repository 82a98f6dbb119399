/**
 * Memoized evaluations of actions: a decision tree for each instance and each message that it receives. A node holds
 * the number of the next read (see ActionEvaluations.idAt), plus 1. A leaf points to the row of an evaluation.
 */

import { mapped } from "../mapped.ts";
import type { DecisionTree } from "./decision-tree.ts";

/**
 * Word offsets in the row of a memoized evaluation. `outcomes` is a count, and `error` is 1 if the action threw.
 * The outcomes follow the reads. Each outcome is a fault flag, a count, and that many (slot, code) pairs.
 * `knownAt` is 1 + the last version of the action groups in which the key of the instance's group was found to cover
 * all reads of the row. The test is not repeated while that version is current.
 * `passedBound` is 1 if `within` has returned true.
 */
export const ROW = {
  outcomes: 0,
  boundsHit: 1,
  error: 2,
  knownAt: 3,
  passedBound: 4,
  readCount: 5,
  reads: 6,
} as const;

export class EvaluationTree {
  /** The array that holds the row returned last: shared memory or, for an unmemoized row, a private buffer. */
  rows: Int32Array;
  readonly #tree: DecisionTree;
  readonly #firstRoot: number;
  #unmemoized = new Int32Array(1024);

  /** `firstRoot`: the root of the tree of instance 0. */
  constructor(tree: DecisionTree, firstRoot: number) {
    this.#tree = tree;
    this.#firstRoot = firstRoot;
    this.rows = tree.words;
  }

  get version(): number {
    return this.#tree.version;
  }

  get needsResizing(): boolean {
    return this.#tree.needsResizing;
  }

  /**
   * Returns the position in `rows` of the memoized evaluation of an instance in the state `ids`, or 0 if there is none.
   * `message` is -1 if the action receives none. `idAt` returns the id that a read of a single field finds.
   */
  find(
    instance: number,
    message: number,
    ids: Int32Array,
    idAt: (at: number, ids: Int32Array) => number,
  ): number {
    const tree = this.#tree;
    let node = this.#firstRoot + instance;
    if (message >= 0) node = tree.next(node, message);
    while (node !== 0) {
      const what = tree.at(node);
      if (what <= 0) {
        this.rows = tree.words;
        return 0 - what;
      }
      node = tree.next(node, what <= ids.length ? ids[what - 1] : idAt(what - 1, ids));
    }
    return 0;
  }

  /**
   * Memoizes the row of an evaluation under its reads, and returns its position in `rows`. Throws a
   * NotDeterministicError if the action made other reads in an equal state.
   */
  add(instance: number, message: number, idAt: (at: number) => number, rows: readonly number[]): number {
    const tree = this.#tree;
    const position = tree.allocate(rows.length);
    if (position === 0) return this.addUnmemoized(rows);
    tree.words.set(rows, position);
    let root = this.#firstRoot + instance;
    if (message >= 0) root = tree.grow(root, message);
    const reads = mapped(rows.slice(ROW.reads, ROW.reads + rows[ROW.readCount]), (at) => at + 1);
    tree.memoize(root, reads, (read) => idAt(read - 1), -position);
    this.rows = tree.words;
    return position;
  }

  /** Holds a row until the next call, without memoizing it. Returns its position in `rows`. */
  addUnmemoized(rows: readonly number[]): number {
    if (rows.length > this.#unmemoized.length) this.#unmemoized = new Int32Array(2 * rows.length);
    this.#unmemoized.set(rows);
    this.rows = this.#unmemoized;
    return 0;
  }
}
