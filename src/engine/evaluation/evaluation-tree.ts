/**
 * Remembered runs of the spec's actions: a decision tree for each static instance, and for each message that a delivery
 * may receive. A node holds what is read next: a location, or a number beyond the locations for the head of a channel
 * or a field of a record (see Transitions.idAt). A path ends at the record of a run.
 */

import { mapped } from "../mapped.ts";
import type { DecisionTree } from "./decision-tree.ts";

/**
 * Layout of a run's record: the number of outcomes, the bounds that it hit, whether it threw, the grouping (plus 1)
 * under which its reads were found to be in its group's key, and the number of reads. Then follow the reads, as numbers
 * of Transitions.idAt, and for each outcome 1 if it is a fault, the number of steps, and pairs of location and code.
 */
export const EVALUATION = {
  outcomes: 0,
  boundsHit: 1,
  error: 2,
  knownAt: 3,
  readCount: 4,
  reads: 5,
} as const;

export class EvaluationTree {
  /**
   * The array to which the last position from `find`, `add` or `addUnmemoized` belongs: shared memory, or a record that is
   * not remembered.
   */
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

  /** See DecisionTree. */
  get version(): number {
    return this.#tree.version;
  }

  get needsResizing(): boolean {
    return this.#tree.needsResizing;
  }

  /**
   * Returns the position of the run that an instance had for a message (-1 for none) in a state that agrees with `ids`
   * on all that the run read, or 0. `idAt` returns the id of what is read beyond the locations.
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
   * Remembers the record of a run under what it read, and returns its position in `rows`. Throws a
   * NotDeterministicError if the function read something else in an equal state.
   */
  add(instance: number, message: number, idAt: (at: number) => number, rows: readonly number[]): number {
    const tree = this.#tree;
    const position = tree.allocate(rows.length);
    if (position === 0) return this.addUnmemoized(rows);
    tree.words.set(rows, position);
    let root = this.#firstRoot + instance;
    if (message >= 0) root = tree.grow(root, message);
    const reads = mapped(
      rows.slice(EVALUATION.reads, EVALUATION.reads + rows[EVALUATION.readCount]),
      (at) => at + 1,
    );
    tree.memoize(root, reads, (read) => idAt(read - 1), -position);
    this.rows = tree.words;
    return position;
  }

  /** Keeps a record that is not remembered until the next call, and returns its position. */
  addUnmemoized(rows: readonly number[]): number {
    if (rows.length > this.#unmemoized.length) this.#unmemoized = new Int32Array(2 * rows.length);
    this.#unmemoized.set(rows);
    this.rows = this.#unmemoized;
    return 0;
  }
}
