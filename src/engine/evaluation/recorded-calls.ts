import type { Model } from "../../spec/model/model.ts";
import { factsAt } from "../../spec/source-facts.ts";

/** Whether spec functions may keep state between calls. Recorded reads would not reveal a dependence on that state. */
export function memoizesCalls({ actions, variables }: Model, isSplit = true): boolean {
  const place = actions.find(({ location }) => location !== null)?.location ?? variables[0]?.place ?? null;
  const recordsCalls = factsAt(place)?.recordsCalls;
  return recordsCalls === "always" || (isSplit && recordsCalls === "ifSplit");
}
