/** The loop over the attempts of a check. search/attempt/in-thread.ts has its form for the thread of the spec. */

import type { Objection } from "../../engine/objections/objection.ts";
import { nextPlan, REFUSED } from "./next-plan.ts";
import type { Plan } from "./plan.ts";

export interface Attempted<Result> {
  /** The plan as the attempt has carried it out. */
  readonly plan: Plan;
  readonly result: Result;
  readonly objection: Objection | null;
}

/** Returns the last attempt. If it has an objection, the check is refused. `attempt` also gets the attempt before. */
export async function followPlan<Result>(
  first: Plan,
  attempt: (plan: Plan, before: Attempted<Result> | null) => Promise<Attempted<Result>>,
): Promise<Attempted<Result>> {
  let last = await attempt(first, null);
  while (last.objection !== null) {
    const plan = nextPlan(last.plan, last.objection);
    if (plan === REFUSED) break;
    last = await attempt(plan, last);
  }
  return last;
}
