import type { Model } from "../../spec/model/model.ts";
import { factsAt } from "../../spec/source-facts.ts";

/** Whether functions of a spec may know in which order they were called, though nothing that they read shows it. */
export function memoizesCalls({ actions, variables }: Model, isSplit = true): boolean {
  const place = actions.find(({ location }) => location !== null)?.location ?? variables[0]?.place ?? null;
  const recordsCalls = factsAt(place)?.recordsCalls;
  return recordsCalls === "always" || (isSplit && recordsCalls === "ifSplit");
}
