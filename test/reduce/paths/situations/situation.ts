/** A situation is a tiny spec on which a careless search by paths would be wrong. */
import type { Model } from "../../../../src/spec/model/model.ts";
import type { NetworkKind } from "../../../../src/spec/networks.ts";
import type { State } from "../../../../src/spec/state/state.ts";
import type { OrderedId } from "../../../../src/spec/values/ids.ts";

export interface Situation {
  /** The properties and actions that fail. */
  readonly fails: readonly string[];
  /** The objection that the search by paths may give instead of a verdict. */
  readonly objection?: string;
  readonly declare: (m: Model) => void;
}

export type Situations = Readonly<Record<string, Situation>>;

export type Peer = OrderedId<"node">;

/** Declares the nodes `a` and `b`, a network, and a number `at` for each node. */
export function twoNodes(m: Model, kind: NetworkKind = "set") {
  const nodes = m.orderedIds("node", 2);
  const [a, b] = nodes.members;
  const at = m.perNode("at", nodes, 0);
  const net = m.network<{ type: string; from: Peer; to: Peer; n: number }>("net", nodes, { kind });
  const message = (type: string, to: Peer, n = 0) => ({ type, from: to === a ? b : a, to, n });
  /** Declares an action that takes a node from one number to another. `more` may add to the step, or disable it. */
  const move = (
    name: string,
    i: Peer,
    [from, to]: readonly number[],
    more = (s: State): State | false => s,
  ) => m.action(name, (s) => s.get(at, i) === from && more(s.set(at, i, to)));
  return { nodes, a, b, at, net, message, move };
}
