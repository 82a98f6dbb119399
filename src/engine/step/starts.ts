/**
 * Computes all initial states. In `m.initial`, `arrange` returns a scalarset's members in just one order. By symmetry,
 * that is enough for a search. This file adds all permutations, for code that names ids: a log, a refinement map, or
 * the steps of `m.startAfter`.
 */

import { SpecError } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { type IdSet, membersOf } from "../../spec/values/ids.ts";
import type { Codec } from "../parts/codec.ts";

/** Enough for the 40,320 permutations of eight ids. */
const RENAMED_MAX = 50_000;

type Parts = readonly unknown[];

/** The members of Stepper that this file needs. The stepper imports this file. */
interface States {
  readonly model: Model;
  readonly codec: Codec;
  initialStates(): Parts[];
  keyOf(parts: Parts): string;
  variableAt(slot: number): StateVariable;
}

/** Returns the distinct states that result from `states` under every order of the arranged ids. */
export function startsOf(stepper: States, states: readonly Parts[] = stepper.initialStates()): Parts[] {
  const starts = new Map(states.map((parts) => [stepper.keyOf(parts), parts]));
  const countMax = starts.size + RENAMED_MAX;
  // The loop also visits the states that it adds, and adjacent swaps generate all permutations.
  for (const parts of starts.values())
    for (const set of stepper.model.arrangedSets)
      for (let index = 1; index < set.size; index++) {
        const swapped = renamed(stepper, parts, set, swapOf(set, index));
        starts.set(stepper.keyOf(swapped), swapped);
        if (starts.size > countMax)
          throw new SpecError(
            `dscheck must try every permutation of the ids of ${set.name}, which gives more than ${RENAMED_MAX} initial states; to avoid this, declare ${set.name} with m.orderedIds()`,
          );
      }
  return [...starts.values()];
}

/** Returns the permutation that swaps the members `index - 1` and `index` of a scalarset. */
export function swapOf(set: IdSet, index: number): number[] {
  return [...membersOf(set).keys()].toSpliced(index - 1, 2, index, index - 1);
}

/** Returns the state in which each member `at` of a scalarset has become the member `positions[at]`. */
export function renamed(stepper: States, parts: Parts, set: IdSet, positions: readonly number[]): Parts {
  const { codec } = stepper;
  const naming = (ordinal: number, at: number): number => (ordinal === set.ordinal ? positions[at] : at);
  const made = [...parts];
  for (const [slot, part] of parts.entries()) {
    const variable = stepper.variableAt(slot);
    const old = variable.ownersAt(slot);
    const owners = variable.owners.map((ids, at) => membersOf(ids)[naming(ids.ordinal, old[at])]);
    made[variable.locate(owners)] = codec.decode(codec.encode(part, naming));
  }
  return made;
}
