/** Memoizes how permutations compose, and how they map processes and the instances of a property. */

import type { Permutation, ScalarsetMembers } from "../../engine/symmetry/permutation.ts";
import type { PermutationGroup } from "./fair-components.ts";
import type { FairSteps } from "./fair-steps.ts";
import type { LivenessNodes, TemporalProperty } from "./nodes.ts";

/** Returns a function that gives the PermutationGroup of a property. All properties share one set of caches. */
export function knownRenamings(names: ScalarsetMembers, steps: FairSteps, nodes: LivenessNodes) {
  const permutations = new Map<number, Permutation>();
  const inverses = new Map<number, number>();
  const products = new Map<number, Map<number, number>>();
  const processes = new Map<number, Map<number, number>>();
  const permutationOf = (rank: number): Permutation =>
    permutations.getOrInsertComputed(rank, () => names.permutationOf(rank));
  return (property: TemporalProperty): PermutationGroup => ({
    composed(first, second) {
      if (first === 0) return second;
      if (second === 0) return first;
      const row = products.getOrInsertComputed(first, newRow);
      return row.getOrInsertComputed(
        second,
        () => names.composed(permutationOf(first), permutationOf(second)).rank,
      );
    },
    inverse(rank) {
      if (rank === 0) return 0;
      return inverses.getOrInsertComputed(rank, () => names.inverseOf(permutationOf(rank)).rank);
    },
    process(process, rank) {
      if (rank === 0) return process;
      const row = processes.getOrInsertComputed(rank, newRow);
      return row.getOrInsertComputed(process, () => steps.renamed(process, permutationOf(rank)));
    },
    values: (rank) => nodes.moved(property, rank),
  });
}

const newRow = () => new Map<number, number>();
