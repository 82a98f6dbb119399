/** Chooses the parameters with which the shortcuts of a large check are tested. No value exceeds that of the check. */

import { firstByKey } from "../../base/maps.ts";
import { type ParameterAssignment, type SizedModel, startableWith } from "../../search/bounds/declare.ts";
import { type Classified, classify } from "../../search/bounds/roles.ts";
import { finiteValue } from "../../search/bounds/sizes.ts";
import type { Spec } from "../../spec/define-spec.ts";

/** With two nodes, half of the known mistakes that Raft's shortcuts hide have no effect. */
const NODES = 3;

/**
 * Returns up to two models. The first has at most the spec's defaults, so that its search can be complete. The second has
 * a small cluster too, but keeps the budgets and faults of the check, because a mistake may need them.
 */
export function smallModels(spec: Spec, given: SizedModel): SizedModel[] {
  const all = classify({ spec, given });
  const models = [defaultCeiling, clusterCeiling].map((ceilingOf) => lowered(spec, given, all, ceilingOf));
  return firstByKey(models, ({ parameters }) => JSON.stringify(parameters));
}

function clusterCeiling({ name, declared, value, sets }: Classified): number {
  if (name === "nodes") return NODES;
  if (value === Infinity) return finiteValue(declared);
  return sets.length > 0 ? Math.max(declared.default, 1) : value;
}

function defaultCeiling(one: Classified): number {
  return one.name === "nodes" ? NODES : Math.min(one.declared.default, clusterCeiling(one));
}

function lowered(
  spec: Spec,
  given: SizedModel,
  all: readonly Classified[],
  ceilingOf: (one: Classified) => number,
): SizedModel {
  const changes = all.flatMap((one) => {
    const ceiling = Math.max(one.declared.min, ceilingOf(one));
    return ceiling < one.value ? [[one.name, ceiling] as const] : [];
  });
  if (changes.length === 0) return given;
  // Some values are accepted only together, such as a cluster and its quorum. Others are refused in any case.
  return (
    changed(spec, given, Object.fromEntries(changes)) ??
    changes.reduce((sized, [name, value]) => changed(spec, sized, { [name]: value }) ?? sized, given)
  );
}

function changed(spec: Spec, old: SizedModel, values: ParameterAssignment): SizedModel | null {
  return startableWith(spec, { ...old.parameters, ...values });
}
