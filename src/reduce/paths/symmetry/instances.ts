/**
 * The part of equivariance (equivariance.ts) that needs no state: each renaming maps the instances of a function one to one
 * onto each other, and the node that takes a step is renamed with its instance. The swaps of adjacent ids generate all renamings.
 */
import type { Engine } from "../../../engine/engine.ts";
import { dismissSpecError } from "../../../engine/evaluation/evaluate-spec.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import { type RenamedInstances, type Renaming, swapsOf } from "../../../engine/symmetry/renamings.ts";
import { RuleError } from "../../../spec/errors.ts";
import type { LocalNode, LocalNodes } from "../local/nodes.ts";
import { NotEquivariant } from "../obstacles.ts";
import { renamedNode } from "./renamed.ts";

export interface Instances {
  readonly engine: Engine;
  readonly nodes: LocalNodes;
  /** By action instance: the node that takes its steps. */
  readonly actors: readonly LocalNode[];
  /** By action. */
  readonly renamedInstances: readonly RenamedInstances<Instance>[];
}

export function expectEquivariantInstances(instances: Instances): void {
  const { model, parts, transitions, checks } = instances.engine;
  for (const swap of swapsOf(model, parts.names, true)) {
    for (const instance of transitions.instances) {
      const { name, ordinal } = instance.action;
      const swapped = swappedInstance(name, instances.renamedInstances[ordinal], instance, swap);
      const { actors } = instances;
      if (
        actors[swapped.ordinal] !==
        renamedNode(instances.engine, instances.nodes, actors[instance.ordinal], swap)
      )
        throw new NotEquivariant(name);
    }
    for (const check of checks.all.filter(({ active }) => active))
      for (const instance of check.instances) swappedInstance(check.name, check.renamed, instance, swap);
  }
}

function swappedInstance<One extends Pick<Instance, "ordinal" | "bound">>(
  name: string,
  renamed: RenamedInstances<One>,
  instance: One,
  swap: Renaming,
): One {
  try {
    const swapped = renamed.of(instance, swap);
    if (swapped !== null && renamed.of(swapped, swap) === instance) return swapped;
  } catch (error) {
    // The range of a parameter may have members that no state can hold, and so no renaming can be applied to.
    if (!(error instanceof RuleError)) throw error;
    dismissSpecError();
  }
  throw new NotEquivariant(name);
}
