import type { Model } from "../../spec/model/model.ts";
import { factsAt, type SourceFacts } from "../../spec/source-facts.ts";

/**
 * Whether the spec's functions may have side effects that reveal the order in which a collection is iterated.
 * The recorded reads do not show a dependence on such side effects.
 */
export function memoizesCalls(model: Model, isSplit = true): boolean {
  const recordsCalls = factsOf(model)?.recordsCalls;
  return recordsCalls === "always" || (isSplit && recordsCalls === "ifSplit");
}

/** Whether the spec reports the side effects that it runs (spec/values/effects.ts). */
export function reportsEffects(model: Model): boolean {
  return model.frontEnd === null && factsOf(model) !== null;
}

function factsOf({ actions, variables }: Model): SourceFacts | null {
  return factsAt(actions.find(({ location }) => location !== null)?.location ?? variables[0]?.place ?? null);
}
