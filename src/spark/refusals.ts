/** Refuses the specs and properties that a search on a cluster cannot check. */

import { modelFeatures } from "../check/options/combinations/model-features.ts";
import { refuseInMode } from "../check/options/combinations/refuse.ts";
import type { Model } from "../spec/model/model.ts";
import type { PropertySelection } from "../spec/selection.ts";

/** `properties`: the names of the properties to check; null for all. */
export function refuseOnCluster(model: Model, properties: PropertySelection): void {
  refuseInMode("spark", { spark: { label: "spark" }, ...modelFeatures(model, { properties }) });
}
