/** Lifts the limits that only keep a search finite, such as a maximum term. A real system does not obey them. */
import type { Model } from "../../spec/model/model.ts";
import { State } from "../../spec/state/state.ts";

/** If one evaluation tests bounds more often than this, it is assumed to loop forever because a bound was lifted. */
const QUESTIONS_MAX = 1_000_000;

/**
 * Lifts budgets and bounds, and returns the names of all limits that no longer apply. A limit of 0 stays, because it
 * switches a feature off. The `limit` field that a spec can read does not change.
 */
export function liftLimits({ bounds, variables, constraints, givenSteps }: Model): string[] {
  const budgets = variables.filter(({ role, limit }) => role === "budget" && limit > 0);
  for (const budget of budgets) budget.isLifted = true;
  const lifted = bounds.filter(({ limit }) => limit !== 0);
  const { within } = State.prototype;
  let asking: { readonly source: unknown; count: number } = { source: null, count: 0 };
  State.prototype.within = function (bound, amount) {
    const source = State.sourceOfReturned(this);
    if (source !== asking.source) asking = { source, count: 0 };
    if (++asking.count > QUESTIONS_MAX)
      throw new Error(
        `a loop in the spec seems to run forever: the loop ends only when the bound ${bound.name} is reached, but dscheck conform ignores bounds; add another exit condition to the loop`,
      );
    return within.call(this, bound, lifted.includes(bound) ? bound.limit : amount);
  };
  const names = [...budgets, ...lifted, ...constraints].map(({ name }) => name);
  return givenSteps.splice(0).length > 0 ? [...names, "m.startAfter"] : names;
}
