/** Connections that close and open again. Unlike the built-in fault, these inform the library at both ends. */
import type { Model, OrderedId, State, StateView } from "dscheck";
import { Set } from "immutable";
import { spending } from "./budgets.ts";
import type { Library } from "./library.ts";
import { isClosed, isDown } from "./outages.ts";

export interface DisconnectOptions<Node> {
  /** The number of closed connections in one behaviour; 0 declares nothing. */
  readonly budget: number;
  /** Whether i has a connection to j. By default each pair has one, and i is its lower node. */
  readonly when?: (s: StateView, i: Node, j: Node) => boolean;
  readonly meaning?: string;
}

/** Declares Disconnect. If the driver has the input `connect`, the connection stays closed until the action Connect. */
export function declareDisconnect<Node extends OrderedId, View>(
  m: Model,
  library: Library<Node, View>,
  options: DisconnectOptions<Node>,
): void {
  const {
    when = (_, i, j) => i.number < j.number,
    meaning = "the connection closes, and its messages in both directions are lost",
  } = options;
  const { nodes, network, closed, hears } = library;
  if (options.budget === 0) return;
  const budget = m.faultBudget("disconnect", options.budget);
  const isNoticed = hears("disconnect") || hears("connect");
  const isIdle = (s: StateView, i: Node, j: Node): boolean =>
    s.mailbox(network, i, j).isEmpty() && s.mailbox(network, j, i).isEmpty();
  m.action(
    "Disconnect",
    { i: nodes, j: nodes },
    (s, { i, j }) => {
      if (i === j || !when(s, i, j) || isClosed(s, library, i, j)) return;
      if (!isNoticed && isIdle(s, i, j)) return;
      const noted = closed === null ? s : s.update(closed, (all) => all.add(Set([i, j])));
      return spending(noted, budget, (next) =>
        informed(next.disconnect(network, i, j), library, "disconnect", [i, j]),
      );
    },
    { fault: "disconnect", meaning },
  );
  if (closed === null) return;
  m.action("Connect", { i: nodes, j: nodes }, (s, { i, j }) => {
    if (i.number >= j.number || !isClosed(s, library, i, j)) return;
    const opened = s.update(closed, (all) => all.delete(Set([i, j])));
    return informed(opened, library, "connect", [i, j]);
  });
}

/** Gives an input to both ends of a connection. */
export function informed<Node extends OrderedId, View>(
  s: State,
  library: Library<Node, View>,
  input: "connect" | "disconnect",
  [i, j]: readonly [Node, Node],
): State {
  if (!library.hears(input)) return s;
  const inform = (next: State, end: Node, peer: Node): State =>
    isDown(next, library, end) ? next : library.cluster.input(next, end, input, peer.number);
  return inform(inform(s, i, j), j, i);
}
