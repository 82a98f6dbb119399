/**
 * This folder lowers the parameters of a failure. This file lowers budgets and bounds for as long as the failure remains.
 * along-path.ts tests that with the path of a walk, and along-trace.ts with a confirmed trace. descent.ts looks for other
 * traces that need less.
 */
import type { SizedModel } from "../../search/bounds/declare.ts";
import type { VariedModels } from "../varied-models.ts";

/**
 * Lowers one parameter after another by bisection. `failureIn` returns the failure in a lower model, or null. It also
 * gets the lowest failure so far.
 */
export function lowestLimits<Failure extends { readonly sized: SizedModel }>(
  found: Failure,
  space: VariedModels,
  failureIn: (sized: SizedModel, best: Failure) => Failure | null,
): Failure {
  let best = found;
  for (const name of space.limiting)
    for (let low = space.lowest(name); low < Number(best.sized.parameters[name]);) {
      const middle = Math.floor((low + Number(best.sized.parameters[name])) / 2);
      const sized = space.with(best.sized, name, middle);
      const lower = sized && failureIn(sized, best);
      if (lower === null) low = middle + 1;
      else best = lower;
    }
  return best;
}
