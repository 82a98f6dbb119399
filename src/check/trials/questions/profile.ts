/** The facts about a model that its trials need, and that only its declarations show. */

import type { ParameterValues } from "../../../bounds/declare.ts";
import { type Dimension, dimensionsOf } from "../../../bounds/dimensions.ts";
import { ModelSpace } from "../../../bounds/space.ts";
import { whyNoPaths } from "../../../reduce/paths/accepted.ts";
import { SPENDS_MAX } from "../../../reduce/paths/graph/spends.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import type { AskedModel } from "./question.ts";

export interface Profile {
  readonly dimensions: readonly Dimension[];
  /** The check's values of the parameters that have another default in a simulation. */
  readonly searchValues: ParameterValues;
  /** Whether the search by paths accepts the declarations, and each budget fits in a case. */
  readonly fitsPaths: boolean;
}

export function profileOf({ loaded, parameters: given, properties }: AskedModel): Profile {
  const { spec } = loaded;
  const parameters = loaded.resolve(given);
  const model = loaded.instantiate(parameters);
  const withOtherDefault = Object.entries(spec.parameters).flatMap(([name, one]) =>
    one.type === "integer" && one.simulate !== undefined ? name : [],
  );
  return {
    dimensions: dimensionsOf(new ModelSpace(spec, { parameters, model }, properties)),
    searchValues: Object.fromEntries(withOtherDefault.map((name) => [name, parameters[name]])),
    fitsPaths: whyNoPaths(model, properties) === null && model.variables.every(fitsInCase),
  };
}

function fitsInCase({ role, limit }: StateVariable): boolean {
  return role !== "budget" || limit <= SPENDS_MAX || limit === Number.POSITIVE_INFINITY;
}
