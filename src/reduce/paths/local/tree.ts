/**
 * A decision tree that memoizes one function by the columns that it reads. The engine's own trees would not do: they read
 * a Map as a whole, and are cleared when they are full.
 */
import type { Column } from "./layout.ts";

/** Returns the value of a column in some state. */
export type ValueAt = (column: Column) => number;

/** An evaluation in one state. Its result must be the same in every state that agrees with it on the reads. */
export interface LocalEvaluation<Leaf> {
  readonly reads: readonly Column[];
  readonly leaf: Leaf;
}

export type Evaluate<Leaf> = (valueAt: ValueAt) => LocalEvaluation<Leaf>;

/** A branch has a read, a leaf, or neither if no state has reached it yet. */
export class TreeBranch<Leaf> {
  read: Column | null = null;
  leaf: Leaf | null = null;
  readonly #parent: TreeBranch<Leaf> | null;
  /** The value of the parent's read that leads here. */
  readonly #value: number;
  /** Most branches have one child. */
  #first: TreeBranch<Leaf> | null = null;
  #others: Map<number, TreeBranch<Leaf>> | null = null;

  constructor(parent: TreeBranch<Leaf> | null = null, value = 0) {
    this.#parent = parent;
    this.#value = value;
  }

  get isUnknown(): boolean {
    return this.read === null && this.leaf === null;
  }

  child(value: number): TreeBranch<Leaf> {
    this.#first ??= new TreeBranch(this, value);
    if (this.#first.#value === value) return this.#first;
    this.#others ??= new Map();
    let child = this.#others.get(value);
    if (child === undefined) {
      child = new TreeBranch(this, value);
      this.#others.set(value, child);
    }
    return child;
  }

  /** Evaluates the function in a state that leads to this unknown branch. `valueAt` supplies the columns not read so far. */
  grow(evaluate: Evaluate<Leaf>, valueAt: ValueAt): void {
    const known = new Map<Column, number>();
    for (let branch: TreeBranch<Leaf> = this; branch.#parent !== null; branch = branch.#parent)
      known.set(branch.#parent.read!, branch.#value);
    const { reads, leaf } = evaluate((column) => known.get(column) ?? valueAt(column));
    let branch: TreeBranch<Leaf> = this;
    for (const column of reads) {
      if (known.has(column)) continue;
      const value = valueAt(column);
      known.set(column, value);
      branch.read = column;
      branch = branch.child(value);
    }
    branch.leaf = leaf;
  }
}

export interface MemoizedFunction<Leaf> {
  readonly root: TreeBranch<Leaf>;
  readonly evaluate: Evaluate<Leaf>;
}

/** Returns the result of a function in one state. `onRead` gets each column on which it depends. */
export function resultOf<Leaf>(
  { root, evaluate }: MemoizedFunction<Leaf>,
  valueAt: ValueAt,
  onRead?: (column: Column) => void,
): Leaf {
  for (let branch = root; ; branch = branch.child(valueAt(branch.read!))) {
    if (branch.isUnknown) branch.grow(evaluate, valueAt);
    if (branch.leaf !== null) return branch.leaf;
    onRead?.(branch.read!);
  }
}
