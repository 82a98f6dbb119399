/** Takes from a model the limits that only keep a search finite. A real run has as many elections as it has. */
import type { Model } from "../spec/model/model.ts";
import { State } from "../spec/state/state.ts";

/** A call of the spec that asks bounds this often is in a loop that only a bound would end. */
const QUESTIONS_MAX = 1_000_000;

/**
 * Returns the names of all that is lifted. A limit of 0 stays, as it switches something off; so does the `limit` that a
 * spec can read.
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
      throw new Error(`a loop ends only at the bound ${bound.name}, which is lifted; give it another end`);
    return within.call(this, bound, lifted.includes(bound) ? bound.limit : amount);
  };
  const names = [...budgets, ...lifted, ...constraints].map(({ name }) => name);
  return givenSteps.splice(0).length > 0 ? [...names, "m.startAfter"] : names;
}
