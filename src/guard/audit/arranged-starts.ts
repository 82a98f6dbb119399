/** Tests the claim behind `arrange`: another order of the ids would only rename the initial states. */
import { RuleError } from "../../spec/errors.ts";
import { otherOrder } from "../../spec/model/arrange.ts";
import type { Model } from "../../spec/model/model.ts";
import { renamed, swapOf } from "../../walk/starts.ts";
import { type Parts, Stepper } from "../../walk/stepper.ts";

/** Throws if the initial states also single out an id in another way. */
export function auditArrangement(model: Model): void {
  if (!model.arrangements.isUsed) return;
  const stepper = new Stepper(model, { keepsIgnored: true });
  const keysOf = (states: readonly Parts[]): Set<string> =>
    new Set(states.map((parts) => stepper.keyOf(parts)));
  const starts = stepper.declaredStates();
  for (const set of model.arrangedSets) {
    if (set.size < 2) continue;
    // A rotation moves every id. But it keeps a ring that was built in the declared order, which a swap does not.
    const rotation = Array.from({ length: set.size }, (_, at) => (at + 1) % set.size);
    for (const positions of [rotation, swapOf(set, 1)]) {
      const expected = keysOf(starts.map((parts) => renamed(stepper, parts, set, positions)));
      const found = keysOf(otherOrder.during({ set, positions }, () => stepper.declaredStates()));
      if (found.size !== expected.size || [...found].some((key) => !expected.has(key)))
        throw new RuleError(
          `initial state: calls arrange() for ${set.name}, and also picks one of these ids in another way, such as first() or [0], so other combinations would be missed; take that id from the result of arrange(), or return a state for each id`,
        );
    }
  }
}
