/**
 * This folder lowers the parameters of a failure. This file lowers budgets and bounds for as long as the failure remains.
 * along-path.ts tests that with the path of a walk, and along-trace.ts with a confirmed trace. descent.ts looks for other
 * traces that need less.
 */
import type { Variant, Variants } from "../variants.ts";

/**
 * Lowers one parameter after another by bisection. `failureIn` returns the failure in a lower variant, or null. It also
 * gets the lowest failure so far.
 */
export function lowestLimits<Failure extends { readonly variant: Variant }>(
  found: Failure,
  variants: Variants,
  failureIn: (variant: Variant, best: Failure) => Failure | null,
): Failure {
  let best = found;
  for (const name of variants.limiting)
    for (let low = variants.lowest(name); low < Number(best.variant.parameters[name]); ) {
      const middle = Math.floor((low + Number(best.variant.parameters[name])) / 2);
      const variant = variants.with(best.variant, name, middle);
      const lower = variant && failureIn(variant, best);
      if (lower === null) low = middle + 1;
      else best = lower;
    }
  return best;
}
