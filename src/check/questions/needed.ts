/** Finds the lowest parameters that the traces of a simulation allow. */

import type { Needed } from "../../search/methods/simulation-result.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import { lowestFor, type Traces } from "../../walks/lowering/along-trace.ts";
import { VariedModels } from "../../walks/varied-models.ts";
import type { AskedModel } from "./question.ts";

export interface NeededRequest extends Traces {
  readonly properties: PropertySelection;
}

export function neededParameters({ loaded, parameters }: AskedModel, request: NeededRequest): Needed {
  const { properties, spent, violations } = request;
  const given = { parameters, model: loaded.instantiate(parameters) };
  const hasLasso = violations.some(({ kind }) => kind === "temporal");
  const space = new VariedModels(loaded.spec, given, properties, { isForLiveness: hasLasso });
  // A lasso is not replayed, so a lower parameter might change more than a budget.
  const lowest = hasLasso ? given : lowestFor(space, given, request);
  const settable = space.limiting.flatMap((name) => space.limitsChangedBy(name));
  return {
    parameters: Object.fromEntries(space.limiting.map((name) => [name, lowest.parameters[name]])),
    fixedBudgets: Object.keys(spent).filter((name) => !settable.includes(name)),
  };
}
