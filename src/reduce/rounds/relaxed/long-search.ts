/** Interrupts a large relaxed search once, so that walks can look for a mistake that has made the model so large. */
import { ObjectionError } from "../../../engine/objections/objection-error.ts";
import type { SearchOptions } from "../../../search/options.ts";
import type { Plan } from "../../../search/plan/plan.ts";

/** The search then starts again. So these limits lie above the sizes of examples/paper/raft.ts that the manual names. */
export const LONG_SEARCH = { boxes: 4000, localStates: 10_000, deliveries: 3_000_000, closureSize: 2000 };

type Work = typeof LONG_SEARCH;

const MEASURES = Object.keys(LONG_SEARCH) as (keyof Work)[];

/** A trace from the walks ends the check. So it must not cut short a search that has to decide further properties. */
export function mayGiveWay({
  keepGoing,
  expectedFailure,
}: Pick<SearchOptions, "keepGoing" | "expectedFailure">): boolean {
  return !keepGoing && expectedFailure === undefined;
}

export function expectShortSearch({ postponed }: Plan, work: Work): void {
  if (postponed === null && MEASURES.some((name) => work[name] >= LONG_SEARCH[name]))
    throw new ObjectionError({
      reason: "long-search",
      because: "the search is large, so dscheck first looks for a violation",
    });
}
