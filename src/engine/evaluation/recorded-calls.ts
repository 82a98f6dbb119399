import type { Model } from "../../spec/model/model.ts";
import { factsAt } from "../../spec/source-facts.ts";

/**
 * Whether the spec's functions may have side effects that reveal the order in which a collection is iterated.
 * The recorded reads do not show a dependence on such side effects.
 */
export function memoizesCalls({ actions, variables }: Model, isSplit = true): boolean {
  const place = actions.find(({ location }) => location !== null)?.location ?? variables[0]?.place ?? null;
  const recordsCalls = factsAt(place)?.recordsCalls;
  return recordsCalls === "always" || (isSplit && recordsCalls === "ifSplit");
}
