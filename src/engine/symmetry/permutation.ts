/**
 * Permutations of scalarset members. The members of all permuted sets are numbered from 0, set after set; the code
 * calls such a number a "name". A permutation's rank is a unique number below the order of the group.
 */
import { SpecError } from "../../spec/errors.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { type Id, type IdSet, indexOfId } from "../../spec/values/ids.ts";

export interface Permutation {
  readonly rank: number;
  /** By member: its new position within its set. */
  readonly to: Int32Array;
}

/** Limit on the number of permutations, because a permutation's rank must fit in one word of a memo key. */
const ORDER_MAX = 2 ** 31;

export class ScalarsetMembers {
  /** The permuted scalarsets: those with more than one member, if symmetry is on. */
  readonly sets: readonly IdSet[];
  readonly nameCount: number;
  /** By ordinal of an id set: the index of its first member among all permuted members; -1 if it is not permuted. */
  readonly firstName: Int32Array;
  /** By member: the index of its set in `sets`, and its position in that set. */
  readonly setOf: Int32Array;
  readonly positionOf: Int32Array;
  /** By permuted set: the number of its first member, and its size. */
  readonly starts: Int32Array;
  readonly sizes: Int32Array;
  readonly order: number;

  constructor(idSets: readonly IdSet[], symmetry: boolean) {
    this.sets = symmetry ? idSets.filter((set) => !set.ordered && set.size > 1) : [];
    this.firstName = new Int32Array(idSets.length).fill(-1);
    this.starts = new Int32Array(this.sets.length);
    this.sizes = Int32Array.from(this.sets, (set) => set.size);
    let count = 0;
    let order = 1;
    const setOf: number[] = [];
    const positionOf: number[] = [];
    this.sets.forEach((set, at) => {
      this.firstName[set.ordinal] = count;
      this.starts[at] = count;
      for (let position = 0; position < set.size; position++) {
        setOf.push(at);
        positionOf.push(position);
        order *= position + 1;
      }
      count += set.size;
    });
    if (order >= ORDER_MAX)
      throw new SpecError(
        `the symmetry sets ${this.sets.map((set) => `${set.name} (${set.size} members)`).join(", ")} have more than 2^31 permutations; use --no-symmetry`,
      );
    this.nameCount = count;
    this.setOf = Int32Array.from(setOf);
    this.positionOf = Int32Array.from(positionOf);
    this.order = order;
  }

  /** Returns the index of a scalarset member among the members of all permuted sets. */
  nameOf(id: Id): number {
    const set = this.sets.findIndex(({ name }) => name === id.set);
    return this.starts[set] + indexOfId(id);
  }

  /** Returns a permutation's rank: the Lehmer codes of its sets, combined into one mixed-radix number. */
  rank(to: Int32Array): number {
    let rank = 0;
    const { starts, sizes } = this;
    for (let s = 0; s < sizes.length; s++) {
      const start = starts[s];
      const size = sizes[s];
      for (let i = 0; i < size; i++) {
        let smaller = 0;
        for (let j = i + 1; j < size; j++) if (to[start + j] < to[start + i]) smaller++;
        rank = rank * (size - i) + smaller;
      }
    }
    return rank;
  }

  /** The inverse of `rank`. */
  permutationOf(rank: number): Permutation {
    const to = new Int32Array(this.nameCount);
    let rest = rank;
    for (let s = this.sets.length - 1; s >= 0; s--) {
      const size = this.sizes[s];
      const smaller = new Int32Array(size);
      for (let i = size - 1; i >= 0; i--) {
        smaller[i] = rest % (size - i);
        rest = Math.floor(rest / (size - i));
      }
      const left = Array.from({ length: size }, (_, position) => position);
      for (let i = 0; i < size; i++) to[this.starts[s] + i] = left.splice(smaller[i], 1)[0];
    }
    return { rank, to };
  }

  swap(a: number, b: number): Permutation {
    const to = this.positionOf.slice();
    to[a] = this.positionOf[b];
    to[b] = this.positionOf[a];
    return { rank: this.rank(to), to };
  }

  inverseOf({ to }: Permutation): Permutation {
    const back = new Int32Array(to.length);
    for (let name = 0; name < to.length; name++)
      back[this.starts[this.setOf[name]] + to[name]] = this.positionOf[name];
    return { rank: this.rank(back), to: back };
  }

  /** Returns the permutation that applies `first`, then `second`. */
  composed(first: Permutation, second: Permutation): Permutation {
    const to = first.to.map((position, name) => second.to[this.starts[this.setOf[name]] + position]);
    return { rank: this.rank(to), to };
  }

  /** Returns, for each slot, the slot to which a permutation moves its part. */
  slotsUnder(variables: readonly StateVariable[], permutation: Permutation): Int32Array {
    const slots: number[] = [];
    for (const variable of variables)
      for (let n = 0; n < variable.slotCount; n++) {
        let offset = 0;
        variable.ownersAt(variable.firstSlot + n).forEach((position, at) => {
          const first = this.firstName[variable.owners[at].ordinal];
          offset =
            offset * variable.owners[at].size + (first < 0 ? position : permutation.to[first + position]);
        });
        slots.push(variable.firstSlot + offset);
      }
    return Int32Array.from(slots);
  }
}
