/**
 * Breaks ties between names that signatures do not tell apart, so that all renamings of a state give one
 * representative.
 *
 * One name of a class is told apart from the others, and what follows from that for the rest is worked out by
 * refining again; and so on, until only interchangeable names are left together. The orders at which this ends are the
 * leaves of a tree, and of their states the least by content is the representative. Which class is split, and what
 * refinement makes of it, depends on how names occur in the state, never on how they are called: renaming a state renames
 * its tree, and leaves the set of states at the leaves as it is.
 *
 * Two leaves with equal states show a renaming that changes nothing. Branches that such renamings take to branches
 * tried before have the same leaves and are left out, so that a ring of 12 needs 2 leaves, not 12!. Signatures are
 * hashes: equal ones by accident cost leaves, nothing else.
 *
 * Source: McKay, "Practical graph isomorphism", Congressus Numerantium 30, 1981; McKay, Piperno, "Practical graph
 * isomorphism, II", Journal of Symbolic Computation 60, 2014. Left out of theirs: comparing inner nodes of the tree.
 */

/** The tie breaker asks these of a state whose names are tied. */
export interface TiedState {
  /** Adds to `sums` for each name how it occurs in the state, in which names are known by their colours. */
  sign(colours: Int32Array, sums: Int32Array): void;
  /** Whether swapping two names leaves the state as it is. */
  isInterchangeable(a: number, b: number): boolean;
  /** The state with its names renamed to their places in an order of all names, set after set. */
  arranged(order: Int32Array): Int32Array;
}

/** Names that are not told apart; of one set. */
type Class = readonly number[];

interface Leaf {
  readonly order: Int32Array;
  readonly path: readonly number[];
}

/** No branch above has to be given up. */
const NOWHERE = Number.POSITIVE_INFINITY;

export class TieBreaker {
  readonly #state: TiedState;
  readonly #compare: (a: Int32Array, b: Int32Array) => number;
  readonly #nameCount: number;
  /** Interchangeable names are one kind, named by one of them. No class ever has only a part of a kind. */
  readonly #kindOf: Int32Array;
  /** By the ids of the parts of their states. */
  readonly #leaves = new Map<string, Leaf>();
  /** Renamings that leave the state as it is, by kinds. */
  readonly #automorphisms: Int32Array[] = [];
  #least: Int32Array | null = null;
  /** The order that gives the representative; of several the first that was found, which depends on the state alone. */
  order: Int32Array = new Int32Array(0);
  /** As many classes as can be told apart: all names as long as the kinds are not known. */
  #kindCount: number;
  leafCount = 0;
  /** Pairs of orders that give the same state: what takes one to the other leaves the state as it is. */
  readonly twins: (readonly [Int32Array, Int32Array])[] = [];

  /** `compare` orders states by content. */
  constructor(state: TiedState, nameCount: number, compare: (a: Int32Array, b: Int32Array) => number) {
    this.#state = state;
    this.#compare = compare;
    this.#nameCount = nameCount;
    this.#kindOf = new Int32Array(nameCount);
    this.#kindCount = nameCount;
  }

  /** The representative of the state. `classes` of all names, in an order that renaming does not change. */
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

  /** Splits classes by how their members occur in the state, until that tells no more of them apart. */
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

  /**
   * Visits the leaves below a node of the tree; `path` are the kinds that were told apart on the way to it. Returns the
   * depth of the node at which the search goes on, if that is not the one above.
   */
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

  /** Whether renamings that change nothing, and nothing on the path, take a kind to one that was tried. */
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
    // Where the two paths part, the renaming takes the branch that has been searched to the one that is being searched.
    return leaf.path.findIndex((kind, n) => kind !== twin.path[n]);
  }
}

/** Splits a class by the signatures of its members, in the order of the signatures. */
function split(members: Class, signatures: Int32Array): Class[] {
  const sorted = members.toSorted((a, b) => signatures[a] - signatures[b]);
  const classes: number[][] = [];
  sorted.forEach((name, n) => {
    if (n > 0 && signatures[name] === signatures[sorted[n - 1]]) classes.at(-1)!.push(name);
    else classes.push([name]);
  });
  return classes;
}
