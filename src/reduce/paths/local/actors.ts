/**
 * Chooses the node that takes the steps of each action instance. steps.ts refuses a step of another node, so a wrong choice
 * changes no verdict. All instances of an action use the same parameter. symmetry/instances.ts tests that a renamed instance gets
 * the renamed node.
 */

import { groups } from "../../../base/maps.ts";
import type { Engine } from "../../../engine/engine.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import { writesOf } from "../../../engine/transitions/action-evaluations.ts";
import type { LocalNode, LocalNodes } from "./nodes.ts";

type Actor = (instance: Instance) => LocalNode | undefined;

/** Returns the node of each instance. A step without one belongs to the cells. */
export function actorsOf(engine: Engine, nodes: LocalNodes, state: Int32Array): LocalNode[] {
  return groups(engine.transitions.instances, ({ action }) => action).flatMap((instances) => {
    const actor = actorOf(instances, nodes, (instance) => firstNodeOf(engine, nodes, instance, state));
    return instances.map((instance) => actor(instance) ?? nodes.cells);
  });
}

function actorOf(instances: readonly Instance[], nodes: LocalNodes, firstNode: Actor): Actor {
  const names = instances[0].action.bindings.map(({ name }) => name);
  const given = ({ bound }: Instance, name: string | undefined) => nodes.named(name && bound[name]);
  // The parameters of a delivery are the two ends of its link.
  if (instances[0].slot >= 0) return (instance) => given(instance, names.at(-1));
  const seen = instances.flatMap((instance) => {
    const node = firstNode(instance);
    return node === undefined ? [] : [{ instance, node }];
  });
  const candidates = names.filter((name) =>
    instances.some((instance) => given(instance, name) !== undefined),
  );
  const name = candidates.find((one) => seen.every(({ instance, node }) => given(instance, one) === node));
  return name === undefined ? () => seen[0]?.node : (instance) => given(instance, name);
}

/** Returns the first id whose data an instance reads or writes in a state. */
function firstNodeOf(
  { transitions }: Engine,
  nodes: LocalNodes,
  instance: Instance,
  state: Int32Array,
): LocalNode | undefined {
  if (instance.action.transport !== null) return undefined;
  const { reads, outcomes } = transitions.observe(instance, -1, state);
  return [...reads, ...outcomes.flatMap(writesOf)]
    .map(({ slot }) => nodes.at(slot))
    .find((node) => node?.role === "id");
}
