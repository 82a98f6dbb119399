/** Follows a plan in the thread that evaluates the spec. There, an attempt reports its objection by throwing an error. */

import type { ObjectionReason } from "../../engine/objections/objection.ts";
import { failureOf } from "../failure-of.ts";
import { nextPlan, REFUSED } from "../plan/next-plan.ts";
import type { Plan } from "../plan/plan.ts";
import { objectionOfFailure } from "./outcome.ts";

/** The objections after which a search keeps more of the messages that `m.ignore` drops. */
export const FOR_MESSAGES: readonly ObjectionReason[] = ["needs-messages", "wrong-drop"];

/** Throws the error of the last attempt if the plan is refused, or if the objection has none of these reasons. */
export function followPlanHere<Result>(
  first: Plan,
  reasons: readonly ObjectionReason[],
  attempt: (plan: Plan) => Result,
): Result {
  for (let plan = first; ;) {
    try {
      return attempt(plan);
    } catch (error) {
      const objection = objectionOfFailure(failureOf(error, null), 0);
      const next = objection && reasons.includes(objection.reason) ? nextPlan(plan, objection) : REFUSED;
      if (next === REFUSED) throw error;
      plan = next;
    }
  }
}
