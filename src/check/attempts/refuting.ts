/** Combines the search for a counterexample with the attempt whose objection it has postponed. */

import { NOTHING_FOUND, type Objection } from "../../engine/objections/objection.ts";
import type { Attempted } from "../../search/plan/follow-plan.ts";
import { leadsToRefusal } from "../../search/plan/next-plan.ts";
import type { SearchResult } from "../../search/result.ts";

/** Only a trace, an interrupt or a failure of dscheck replaces a refusal. That search stores no sets, so the earlier counts stay. */
export function afterRefuting(
  attempt: Attempted<SearchResult>,
  postponed: SearchResult,
): Attempted<SearchResult> {
  const { plan, result } = attempt;
  const objection = attempt.objection ?? objectionAtLimit(attempt);
  if (objection?.reason === "nothing-found")
    return { plan, objection, result: { ...postponed, seconds: result.seconds, method: plan.method } };
  const { whySlow, ...reduce } = postponed.reduce!;
  return { plan, objection, result: { ...result, reduce } };
}

/** A higher limit would not let a refused check pass. So it reports its refusal, and not the limit. */
function objectionAtLimit({
  plan,
  result: { stopped, violations },
}: Attempted<SearchResult>): Objection | null {
  if (stopped === null || stopped.by === "interrupt" || violations.length > 0) return null;
  return leadsToRefusal(plan, NOTHING_FOUND)
    ? { ...NOTHING_FOUND, because: `it reached the limit on ${stopped.by}` }
    : null;
}
