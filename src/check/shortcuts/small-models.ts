/** Chooses the parameters with which the shortcuts of a large check are tested. No value exceeds that of the check. */

import { firstByKey } from "../../base/maps.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import { type SizedModel, startableWith } from "../../search/bounds/declare.ts";
import { grownBy } from "../../search/bounds/sizes.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { asLimit } from "../../spec/faults/amounts.ts";
import type { IntegerParameter } from "../../spec/parameters.ts";

/** With two nodes, half of the known mistakes that Raft's shortcuts hide have no effect. */
const NODES = 3;

/** The values that stand for "any". */
const ROUNDS = 3;
const FAULTS = 1;

/** Returns the highest value that a parameter may keep. `value` is Infinity for "any". */
type Ceiling = (name: string, declared: IntegerParameter, value: number) => number;

/**
 * Returns up to two models. The first has at most the spec's defaults, so that its search can be complete. The second has
 * a small cluster too, but keeps the budgets and faults of the check, because a mistake may need them.
 */
export function smallModels(spec: Spec, given: SizedModel): SizedModel[] {
  const ofCluster: Ceiling = (name, declared, value) => {
    if (name === "nodes") return NODES;
    if (value === Infinity) return declared.fault ? FAULTS : ROUNDS;
    const isEnlarged =
      value > declared.default && !declared.fault && grownBy({ spec, given }, name).length > 0;
    return isEnlarged ? Math.max(declared.default, 1) : value;
  };
  const ofDefaults: Ceiling = (name, declared, value) =>
    name === "nodes" ? NODES : Math.min(declared.default, ofCluster(name, declared, value));
  const models = [ofDefaults, ofCluster].map((ceiling) => lowered(spec, given, ceiling));
  return firstByKey(models, ({ parameters }) => JSON.stringify(parameters));
}

function lowered(spec: Spec, given: SizedModel, ceilingOf: Ceiling): SizedModel {
  const changes = Object.entries(given.parameters).flatMap(([name, amount]) => {
    const declared = spec.parameterNamed(name);
    if (declared?.type !== "integer") return [];
    const value = Number(asLimit(amount));
    const ceiling = Math.max(declared.min, ceilingOf(name, declared, value));
    return ceiling < value ? [[name, ceiling] as const] : [];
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
