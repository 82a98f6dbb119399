/** Uses of the methods that 0.5.0 added, through the same names of types. */
import type { Cluster, Implementation, OrderedId, State } from "dscheck";

type Node = OrderedId<"node">;

export function prepared(cluster: Implementation<Node, number>, s: State, i: Node): State {
  cluster.watch({
    rules: { Grows: "the count never falls" },
    memory: 0,
    step(memory, { before, after }, warn) {
      if (after < before) warn("Grows", "it fell");
      // @ts-expect-error: there is no such rule
      warn("Falls", "it grew");
      return memory + 1;
    },
  });
  return cluster.reset(s, i, { voters: [1], learners: [] });
}

export function wrapped<View>(real: Implementation<Node, View>): Implementation<Node, View> {
  const { view, trial, input, watch } = real;
  return { view, trial, input, watch, reset: (s, i, members) => real.reset(s, i, members) };
}

export function dropAll(cluster: Cluster): void {
  for (const message of [...cluster.inFlight]) cluster.drop(message);
}
