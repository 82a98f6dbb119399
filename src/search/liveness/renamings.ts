/** Memoizes how permutations compose, and how they map processes and the instances of a property. */

import type { Permutation, ScalarsetMembers } from "../../engine/symmetry/permutation.ts";
import { cached } from "../../walk/cached.ts";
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
        return cached(cached(this.#composed, first, newRow), second, () =>
          this.#rankOf(this.#names.composed(this.#permutation(first), this.#permutation(second))),
        );
      },
      inverse: (rank) => {
        if (rank === 0) return 0;
        return cached(this.#inverse, rank, () =>
          this.#rankOf(this.#names.inverseOf(this.#permutation(rank))),
        );
      },
      process: (process, rank) => {
        if (rank === 0) return process;
        const row = cached(this.#processes, rank, newRow);
        return cached(row, process, () => this.#steps.renamed(process, this.#permutation(rank)));
      },
      values: (rank) => this.#nodes.moved(property, rank),
    };
  }

  #rankOf(permutation: Permutation): number {
    this.#permutations.set(permutation.rank, permutation);
    return permutation.rank;
  }

  #permutation(rank: number): Permutation {
    return cached(this.#permutations, rank, () => this.#names.permutationOf(rank));
  }
}

const newRow = () => new Map<number, number>();
