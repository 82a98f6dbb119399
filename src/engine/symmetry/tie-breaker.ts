/**
 * Breaks ties between scalarset members ("names") with equal signatures, by individualization and refinement.
 *
 * One member of a class is singled out and the classes are refined, until each class has only interchangeable members.
 * The resulting orders are the leaves of a search tree, and the least of their states by content is the representative.
 * Every choice depends only on how members occur, so renaming a state leaves the set of leaf states unchanged.
 *
 * Two leaves with equal states reveal an automorphism. Branches that automorphisms map to earlier branches are pruned,
 * so a ring of 12 needs 2 leaves, not 12!. A collision of signature hashes costs only extra leaves.
 *
 * Source: McKay, "Practical graph isomorphism", Congressus Numerantium 30, 1981; McKay, Piperno, "Practical graph
 * isomorphism, II", Journal of Symbolic Computation 60, 2014. Unlike these, this code does not compare inner nodes.
 */

export interface TiedState {
  /** Adds each member's signature to `sums`. Other members are identified only by their colours. */
  sign(colours: Int32Array, sums: Int32Array): void;
  /** Whether swapping two members leaves the state unchanged. */
  isInterchangeable(a: number, b: number): boolean;
  /** Returns the state with each member renamed to its position in `order`. */
  arranged(order: Int32Array): Int32Array;
}

/** Members of one scalarset that are not distinguished yet. */
type Class = readonly number[];

interface Leaf {
  readonly order: Int32Array;
  readonly path: readonly number[];
}

/** Returned by #visit if the search need not jump back to an ancestor. */
const NOWHERE = Number.POSITIVE_INFINITY;

export class TieBreaker {
  readonly #state: TiedState;
  readonly #compare: (a: Int32Array, b: Int32Array) => number;
  readonly #nameCount: number;
  /**
   * Maps each scalarset member to its "kind": the first member that it can be swapped with without changing the state.
   * Refinement never separates members of the same kind.
   */
  readonly #kindOf: Int32Array;
  /** Keyed by the part ids of the leaf's state. */
  readonly #leaves = new Map<string, Leaf>();
  /** The automorphisms found so far. Each is a permutation of the values of `#kindOf`. */
  readonly #automorphisms: Int32Array[] = [];
  #least: Int32Array | null = null;
  /** The first order of members that was found to give the representative. It depends only on the state. */
  order: Int32Array = new Int32Array(0);
  /** The number of distinct values in `#kindOf`, at which refinement can stop. Initially the number of members. */
  #kindCount: number;
  leafCount = 0;
  /** Pairs of orders that give the same state. Mapping one order to the other is an automorphism. */
  readonly twins: (readonly [Int32Array, Int32Array])[] = [];

  /** `compare` orders states by content. */
  constructor(state: TiedState, nameCount: number, compare: (a: Int32Array, b: Int32Array) => number) {
    this.#state = state;
    this.#compare = compare;
    this.#nameCount = nameCount;
    this.#kindOf = new Int32Array(nameCount);
    this.#kindCount = nameCount;
  }

  /** Returns the representative. `classes` partitions the members; its order must be invariant under renaming. */
  representative(classes: readonly Class[]): Int32Array {
    const refined = this.#refined(classes);
    for (const members of refined)
      for (const name of members)
        this.#kindOf[name] = members.find(
          (other) =>
            other === name || (this.#kindOf[other] === other && this.#state.isInterchangeable(other, name)),
        )!;
    this.#kindCount = new Set(this.#kindOf).size;
    this.#visit(refined, []);
    return this.#least!;
  }

  /** Splits each group of tied members by their signatures, and repeats until no group splits. */
  #refined(classes: readonly Class[]): readonly Class[] {
    const colours = new Int32Array(this.#nameCount);
    const sums = new Int32Array(this.#nameCount);
    let known = classes;
    while (known.length < this.#kindCount) {
      known.forEach((members, colour) => {
        for (const name of members) colours[name] = colour;
      });
      sums.fill(0);
      this.#state.sign(colours, sums);
      const next = known.flatMap((members) => (members.length === 1 ? [members] : split(members, sums)));
      if (next.length === known.length) break;
      known = next;
    }
    return known;
  }

  /** Visits the leaves below a node. `path`: the members singled out so far. Returns the depth to jump back to. */
  #visit(classes: readonly Class[], path: readonly number[]): number {
    const at = classes.findIndex((members) =>
      members.some((name) => this.#kindOf[name] !== this.#kindOf[members[0]]),
    );
    if (at < 0) return this.#end({ order: Int32Array.from(classes.flat()), path });
    const members = classes[at];
    const tried: number[] = [];
    for (const kind of members) {
      if (this.#kindOf[kind] !== kind || this.#isCovered(kind, tried, path)) continue;
      tried.push(kind);
      const apart = members.filter((name) => this.#kindOf[name] === kind);
      const others = members.filter((name) => this.#kindOf[name] !== kind);
      const next = this.#refined([...classes.slice(0, at), apart, others, ...classes.slice(at + 1)]);
      const depth = this.#visit(next, [...path, kind]);
      if (depth < path.length) return depth;
    }
    return NOWHERE;
  }

  /** Whether the branch `kind` is redundant: known automorphisms that fix `path` map it to a branch already `tried`. */
  #isCovered(kind: number, tried: readonly number[], path: readonly number[]): boolean {
    const renamings = this.#automorphisms.filter((to) => path.every((fixed) => to[fixed] === fixed));
    const orbit = new Set([kind]);
    for (const member of orbit) for (const to of renamings) orbit.add(to[member]);
    return tried.some((other) => orbit.has(other));
  }

  #end(leaf: Leaf): number {
    this.leafCount++;
    const state = this.#state.arranged(leaf.order);
    const key = state.join();
    const twin = this.#leaves.get(key);
    if (twin === undefined) {
      this.#leaves.set(key, leaf);
      if (this.#least === null || this.#compare(state, this.#least) < 0) {
        this.#least = state;
        this.order = leaf.order;
      }
      return NOWHERE;
    }
    this.twins.push([leaf.order, twin.order]);
    const to = new Int32Array(this.#nameCount);
    leaf.order.forEach((name, n) => {
      to[this.#kindOf[twin.order[n]]] = this.#kindOf[name];
    });
    this.#automorphisms.push(to);
    // Jump back to where the two paths diverge. By the automorphism, the rest of this branch repeats the twin's branch.
    return leaf.path.findIndex((kind, n) => kind !== twin.path[n]);
  }
}

/** Splits tied members into groups of equal signature, sorted by signature. */
function split(members: Class, signatures: Int32Array): Class[] {
  const sorted = members.toSorted((a, b) => signatures[a] - signatures[b]);
  const classes: number[][] = [];
  sorted.forEach((name, n) => {
    if (n > 0 && signatures[name] === signatures[sorted[n - 1]]) classes.at(-1)!.push(name);
    else classes.push([name]);
  });
  return classes;
}
