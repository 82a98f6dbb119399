/** How renamings act on each other, on processes and on the values of a property's parameters; remembered. */
import type { Permutation, ScalarsetMembers } from "../../engine/symmetry/permutation.ts";
import type { Renamings } from "./fair-components.ts";
import type { FairSteps } from "./fair-steps.ts";
import type { Nodes, TemporalProperty } from "./nodes.ts";

export class KnownRenamings {
  readonly #names: ScalarsetMembers;
  readonly #steps: FairSteps;
  readonly #nodes: Nodes;
  readonly #permutations = new Map<number, Permutation>();
  readonly #inverse = new Map<number, number>();
  readonly #composed = new Map<number, Map<number, number>>();
  readonly #processes = new Map<number, Map<number, number>>();

  constructor(names: ScalarsetMembers, steps: FairSteps, nodes: Nodes) {
    this.#names = names;
    this.#steps = steps;
    this.#nodes = nodes;
  }

  for(property: TemporalProperty): Renamings {
    return {
      composed: (first, second) => {
        if (first === 0) return second;
        if (second === 0) return first;
        return memoized(this.#composed, first, second, () => {
          const both = this.#names.composed(this.#permutation(first), this.#permutation(second));
          this.#permutations.set(both.rank, both);
          return both.rank;
        });
      },
      inverse: (rank) => this.inverse(rank),
      process: (process, rank) =>
        rank === 0
          ? process
          : memoized(this.#processes, rank, process, () =>
              this.#steps.renamed(process, this.#permutation(rank)),
            ),
      values: (rank) => this.#nodes.moved(property, rank),
    };
  }

  inverse(rank: number): number {
    if (rank === 0) return 0;
    let inverse = this.#inverse.get(rank);
    if (inverse === undefined) {
      const back = this.#names.inverseOf(this.#permutation(rank));
      this.#permutations.set(back.rank, back);
      inverse = back.rank;
      this.#inverse.set(rank, inverse);
    }
    return inverse;
  }

  #permutation(rank: number): Permutation {
    let known = this.#permutations.get(rank);
    if (known === undefined) {
      known = this.#names.permutationOf(rank);
      this.#permutations.set(rank, known);
    }
    return known;
  }
}

function memoized(
  all: Map<number, Map<number, number>>,
  first: number,
  second: number,
  make: () => number,
): number {
  let row = all.get(first);
  if (row === undefined) {
    row = new Map();
    all.set(first, row);
  }
  let made = row.get(second);
  if (made === undefined) {
    made = make();
    row.set(second, made);
  }
  return made;
}
