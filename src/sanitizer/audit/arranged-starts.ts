/** Tests the claim behind `arrange`: another order of the ids would only rename the initial states. */

import { renamed, startsOf, swapOf } from "../../engine/step/starts.ts";
import { type Parts, Stepper } from "../../engine/step/stepper.ts";
import { raiseDoubt } from "../../spec/doubts.ts";
import { otherOrder } from "../../spec/model/arrange.ts";
import type { Model } from "../../spec/model/model.ts";
import { type IdSet, membersOf, PERMUTED_MAX, permutationsOf } from "../../spec/values/ids.ts";

/**
 * Makes a doubt if another order gives a new initial state, because the spec also singles out an id in another way.
 * That is no error, because the spec may mean the first id of the order.
 */
export function auditArrangement(model: Model): void {
  if (!model.arrangements.isUsed) return;
  const stepper = new Stepper(model, { keepsIgnored: true });
  const starts = stepper.declaredStates();
  for (const set of model.arrangedSets)
    if (set.size > 1 && !followsOrder(stepper, starts, set) && !coversAllOrders(stepper, starts, set))
      raiseDoubt(
        "arrange-pick",
        set.name,
        `The spec calls arrange() for ${set.name}, and also picks one of these ids in another way, such as first() or [0], so other combinations are missed. Take that id from the result of arrange(), or return a state for each id`,
        null,
      );
}

/** The quick test: a permutation of the order renames the initial states by the same permutation. */
function followsOrder(stepper: Stepper, starts: readonly Parts[], set: IdSet): boolean {
  // A rotation moves every id. But it keeps a ring that was built in the declared order, which a swap does not.
  const rotation = Array.from({ length: set.size }, (_, at) => (at + 1) % set.size);
  return [rotation, swapOf(set, 1)].every((positions) => {
    const expected = new Set(starts.map((parts) => stepper.keyOf(renamed(stepper, parts, set, positions))));
    return keysInOrder(stepper, set, positions).every((key) => expected.has(key));
  });
}

/** The slow test accepts a harmless pick, such as any one node of a ring: every order gives only renamed states. */
function coversAllOrders(stepper: Stepper, starts: readonly Parts[], set: IdSet): boolean {
  if (set.size > PERMUTED_MAX) return false;
  const covered = new Set(startsOf(stepper, starts).map((parts) => stepper.keyOf(parts)));
  return permutationsOf([...membersOf(set).keys()]).every((positions) =>
    keysInOrder(stepper, set, positions).every((key) => covered.has(key)),
  );
}

function keysInOrder(stepper: Stepper, set: IdSet, positions: readonly number[]): string[] {
  const states = otherOrder.during({ set, positions }, () => stepper.declaredStates());
  return states.map((parts) => stepper.keyOf(parts));
}
