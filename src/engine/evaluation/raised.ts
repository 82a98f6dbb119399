/** Evaluates a spec as if its bounds were higher. Such a call belongs to no searched state, so it raises no doubt. */
import { holdingObservations } from "../../spec/doubts.ts";
import { heightsAbove } from "../../spec/state/budgets.ts";
import { areSameOperations } from "../../spec/state/operations.ts";
import { type ActionResult, evaluateAction, supposing } from "./evaluate-spec.ts";
import { type Instance, messagesFor } from "./instances.ts";
import type { PartAt } from "./observe.ts";

/** Runs `body`, and discards its observations. Returns null if it throws. */
export function unobserved<T>(body: () => T): T | null {
  return holdingObservations({ known: new Set(), hold() {} }, () => supposing(body));
}

/** `height` is the greatest amount by which a test of `within` has exceeded its bound. */
export function evaluateRaised(
  instance: Instance,
  message: unknown,
  partAt: PartAt,
): ActionResult & { readonly height: number } {
  const heights: number[] = [];
  const result = heightsAbove.during(heights, () => evaluateAction(instance, message, partAt));
  // A spec may pass a fraction, or no number at all.
  return { ...result, height: Math.ceil(Math.max(1, ...heights.filter(Number.isFinite))) };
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
