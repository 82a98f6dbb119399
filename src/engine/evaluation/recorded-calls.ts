import type { Model } from "../../spec/model/model.ts";
import { factsAt } from "../../spec/source-facts.ts";

/** Whether spec functions may keep state between calls, and so depend on the call order in a way that reads hide. */
export function memoizesCalls({ actions, variables }: Model, isSplit = true): boolean {
  const place = actions.find(({ location }) => location !== null)?.location ?? variables[0]?.place ?? null;
  const recordsCalls = factsAt(place)?.recordsCalls;
  return recordsCalls === "always" || (isSplit && recordsCalls === "ifSplit");
}
