/**
 * A decision tree that memoizes one function by the places that it reads. The engine's own trees would not do: they read
 * a Map as a whole, and are cleared when they are full.
 */
import type { Place } from "./layout.ts";

/** Returns the value of a place in some state. */
export type ValueAt = (place: Place) => number;

/** An evaluation in one state. Its result must be the same in every state that agrees with it on the reads. */
export interface Evaluation<Leaf> {
  readonly reads: readonly Place[];
  readonly leaf: Leaf;
}

export type Evaluate<Leaf> = (valueAt: ValueAt) => Evaluation<Leaf>;

/** A branch has a read, a leaf, or neither if no state has reached it yet. */
export class Branch<Leaf> {
  read: Place | null = null;
  leaf: Leaf | null = null;
  readonly #parent: Branch<Leaf> | null;
  /** The value of the parent's read that leads here. */
  readonly #value: number;
  /** Most branches have one child. */
  #first: Branch<Leaf> | null = null;
  #others: Map<number, Branch<Leaf>> | null = null;

  constructor(parent: Branch<Leaf> | null = null, value = 0) {
    this.#parent = parent;
    this.#value = value;
  }

  get isUnknown(): boolean {
    return this.read === null && this.leaf === null;
  }

  child(value: number): Branch<Leaf> {
    this.#first ??= new Branch(this, value);
    if (this.#first.#value === value) return this.#first;
    this.#others ??= new Map();
    let child = this.#others.get(value);
    if (child === undefined) {
      child = new Branch(this, value);
      this.#others.set(value, child);
    }
    return child;
  }

  /** Evaluates the function in a state that leads to this unknown branch. `valueAt` supplies the places not read so far. */
  grow(evaluate: Evaluate<Leaf>, valueAt: ValueAt): void {
    const known = new Map<Place, number>();
    for (let branch: Branch<Leaf> = this; branch.#parent !== null; branch = branch.#parent)
      known.set(branch.#parent.read!, branch.#value);
    const { reads, leaf } = evaluate((place) => known.get(place) ?? valueAt(place));
    let branch: Branch<Leaf> = this;
    for (const place of reads) {
      if (known.has(place)) continue;
      const value = valueAt(place);
      known.set(place, value);
      branch.read = place;
      branch = branch.child(value);
    }
    branch.leaf = leaf;
  }
}

export interface Memoized<Leaf> {
  readonly root: Branch<Leaf>;
  readonly evaluate: Evaluate<Leaf>;
}

/** Returns the result of a function in one state. `onRead` gets each place on which it depends. */
export function resultOf<Leaf>(
  { root, evaluate }: Memoized<Leaf>,
  valueAt: ValueAt,
  onRead?: (place: Place) => void,
): Leaf {
  for (let branch = root; ; branch = branch.child(valueAt(branch.read!))) {
    if (branch.isUnknown) branch.grow(evaluate, valueAt);
    if (branch.leaf !== null) return branch.leaf;
    onRead?.(branch.read!);
  }
}
