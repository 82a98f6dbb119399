/** Lowers the budgets and bounds of a model as far as one counterexample allows. Runs in a thread that has the spec. */

import type { Violation } from "../../../engine/step/trace.ts";
import type { SizedModel } from "../../../search/bounds/declare.ts";
import type { IgnoreOff } from "../../../spec/state/ignoring.ts";
import { lowestFor } from "../../../walks/lowering/along-trace.ts";
import type { VariedModels } from "../../../walks/varied-models.ts";
import { spentIn } from "../outcome.ts";

/** A lasso is not replayed, so it lowers nothing. */
export function lowestForViolation(
  space: VariedModels,
  sized: SizedModel,
  violation: Violation,
  ignoreOff: readonly IgnoreOff[],
): SizedModel {
  if (violation.kind === "temporal") return sized;
  const budgets = sized.model.variables.filter(({ role }) => role === "budget");
  return lowestFor(space, sized, {
    spent: spentIn(budgets, [violation]),
    violations: [violation],
    ignoreOff,
  });
}
