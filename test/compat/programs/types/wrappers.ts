/** Wrappers with the methods of 0.4.0. */
import type { Cluster, Implementation, OrderedId, State, StateView } from "dscheck";

type Node = OrderedId<"node">;

export function wrapped<View>(real: Implementation<Node, View>): Implementation<Node, View> {
  return {
    view: (s, i) => real.view(s, i),
    trial: (s) => real.trial(s),
    input: (s, i, name, argument) => real.input(s, i, name, argument),
  };
}

export class Wrapper implements Implementation<Node, number> {
  declare readonly real: Implementation<Node, number>;
  view = (s: StateView, i: Node) => this.real.view(s, i);
  trial = (s: StateView) => this.real.trial(s);
  input = (s: State, i: Node, name: string) => this.real.input(s, i, name);
}

export function muted({ nodes, inFlight, steps, view, input, cannotFollow }: Cluster): Cluster {
  return { nodes, inFlight, steps, view, input, cannotFollow, deliver() {} };
}
