/** A tiny spec of three nodes, in which `a` sends Go to `b` and Up to `c`. Each test adds handlers and properties. */
import type { Model } from "../../src/spec/model/model.ts";
import type { NetworkKind } from "../../src/spec/networks.ts";
import type { OrderedId } from "../../src/spec/values/ids.ts";
import { modelOf } from "../support/engine.ts";

type Node = OrderedId<"node">;

function declareTrio(m: Model, kind: NetworkKind) {
  const nodes = m.orderedIds("node", 3);
  const [a, b, c] = nodes;
  const net = m.network<{ type: string; from: Node; to: Node }>("net", nodes, { kind });
  const seen = m.perNode<Node, string>("seen", nodes, "");
  const phase = m.cell<number>("phase", 0);
  m.action("Start", (s) => {
    if (s.get(phase) !== 0) return;
    return s.set(phase, 1).send(net, { type: "Go", from: a, to: b }, { type: "Up", from: a, to: c });
  });
  const toC = (type: string) => ({ type, from: b, to: c });
  /** Declares a handler that appends the type to the receiver's `seen`, and sends messages from `b` to `c`. */
  const on = (type: string, ...sent: string[]): void => {
    m.receive(type, net, type, (s, { to }) =>
      s.update(seen, to, (old) => old + type).send(net, sent.map(toC)),
    );
  };
  return { nodes, a, b, c, net, seen, phase, toC, on };
}

export type More = (m: Model, declared: ReturnType<typeof declareTrio>) => unknown;

export function trio(more: More, kind: NetworkKind = "fifo"): Model {
  return modelOf((m) => void more(m, declareTrio(m, kind)));
}
