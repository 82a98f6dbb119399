/** Evaluates a spec as if its bounds were higher. Such a call belongs to no searched state, so it raises no doubt. */
import { holdingObservations } from "../../spec/notes.ts";
import { areBoundsRaised } from "../../spec/state/budgets.ts";
import { areSameOperations } from "../../spec/state/operations.ts";
import { type ActionResult, evaluateAction, supposing } from "./evaluate-spec.ts";
import { type Instance, messagesFor } from "./instances.ts";
import type { PartAt } from "./observe.ts";

/** Runs `body`, and discards its observations. Returns null if it throws. */
export function unobserved<T>(body: () => T): T | null {
  return holdingObservations({ known: new Set(), hold() {} }, () => supposing(body));
}

export function evaluateRaised(instance: Instance, message: unknown, partAt: PartAt): ActionResult {
  return areBoundsRaised.during(true, () => evaluateAction(instance, message, partAt));
}

/** Whether a higher bound may give an instance a further outcome. It does not if a guard after `within` is false. */
export function wantsHigherBound(instance: Instance, partAt: PartAt): boolean {
  const gainsOutcome = (message: unknown): boolean => {
    const usual = evaluateAction(instance, message, partAt);
    if (usual.boundsHit.length === 0) return false;
    const { outcomes, error } = evaluateRaised(instance, message, partAt);
    const isNew = ({ operations }: ActionResult["outcomes"][number]): boolean =>
      !usual.outcomes.some((one) => areSameOperations(one.operations, operations));
    return error !== null || outcomes.some(isNew);
  };
  return unobserved(() => messagesFor(instance, partAt).some(gainsOutcome)) ?? true;
}
