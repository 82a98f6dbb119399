/**
 * Two ids are alike in an evaluation if swapping them changes neither its input (arguments and reads) nor its result.
 * The audit needs only the renamings that keep alike ids in order. For a leader and four alike followers, these are 5
 * of 120.
 *
 * Proof: every renaming is a permutation h of alike ids, followed by a renaming p that keeps them in order. Let x be the
 * input, and f the function. Then hx = x and hf(x) = f(x), because swaps of alike ids generate h. The audit tests that
 * f(px) = pf(x), and that this call reads nothing outside px. So f(phx) = f(px) = pf(x) = phf(x).
 */

import type { ScalarsetMembers } from "../../../engine/symmetry/permutation.ts";

type Classes = readonly (readonly number[])[];

/** Partitions the ids of each set into ascending lists. `areAlike` must be an equivalence. */
export function classesOf(names: ScalarsetMembers, areAlike: (a: number, b: number) => boolean): Classes {
  const classes: number[][] = [];
  for (let id = 0; id < names.nameCount; id++) {
    const own = classes.find(([first]) => names.setOf[first] === names.setOf[id] && areAlike(first, id));
    if (own === undefined) classes.push([id]);
    else own.push(id);
  }
  return classes;
}

export function arrangementCount(names: ScalarsetMembers, classes: Classes): number {
  let count = names.order;
  for (const { length } of classes) for (let factor = 2; factor <= length; factor++) count /= factor;
  return count;
}

/** Returns the permutations that keep each class in order, as new positions by id. The identity comes first. */
export function arrangements(
  { nameCount, setOf, positionOf }: ScalarsetMembers,
  classes: Classes,
): Int32Array[] {
  const found: Int32Array[] = [];
  const to = new Int32Array(nameCount).fill(-1);
  const previous = new Int32Array(nameCount).fill(-1);
  for (const ids of classes) for (let at = 1; at < ids.length; at++) previous[ids[at]] = ids[at - 1];
  const fill = (place: number): void => {
    if (place === nameCount) found.push(to.slice());
    for (let id = 0; id < nameCount; id++) {
      const isNext = to[id] < 0 && (previous[id] < 0 || to[previous[id]] >= 0);
      if (!isNext || setOf[id] !== setOf[place]) continue;
      to[id] = positionOf[place];
      fill(place + 1);
      to[id] = -1;
    }
  };
  fill(0);
  return found;
}
