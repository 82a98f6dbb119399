/**
 * The termination detection problem: an observer may detect that a distributed computation has terminated.
 *
 * Source: AsyncTerminationDetection in tlaplus/Examples (ewd998), the abstract specification that Dijkstra's
 * token ring (EWD 998, 1987) implements.
 * Abstracted away: how the end is detected. The observer sees all nodes and all messages at once.
 * Network: messages are reordered at will, neither lost nor duplicated; they carry no content.
 * Bounds: a state with more than maxPending messages for one node is not explored further.
 *
 * Safe: termination is detected only when every node is inactive and no message is in flight.
 * Quiescence: a computation that has ended does not resume.
 */
import { anyOf, defineSpec, integer, type ModelValue, type StateView } from "dscheck";

type Node = ModelValue<"nodes">;

interface Message {
  readonly to: Node;
}

export default defineSpec({
  name: "async-termination-detection",
  summary: "the termination detection problem with asynchronous messages",
  source: "tlaplus/Examples, specifications/ewd998/AsyncTerminationDetection.tla",
  parameters: {
    nodes: integer({ default: 4, min: 1, max: 7, meaning: "number of nodes" }),
    maxPending: integer({ default: 3, min: 1, max: 10, meaning: "maximum messages in flight to one node" }),
  },
  model(m, p) {
    const nodes = m.scalarset("nodes", p.nodes);

    const active = m.perNode<Node, boolean>("active", nodes, anyOf([false, true]));
    const net = m.network<Message>("net", nodes, { kind: "bag" });
    const detected = m.cell<boolean>("detected", false);

    const pending = (s: StateView, i: Node): number =>
      s.mailbox(net, i).reduce((sum: number, copies) => sum + copies, 0);
    const terminated = (s: StateView): boolean =>
      nodes.every((i) => !s.get(active, i)) && nodes.every((i) => pending(s, i) === 0);

    // If no node is active at the start, the observer may already have detected termination.
    m.initial((s) => (terminated(s) ? [s, s.set(detected, true)] : s));

    // Node i finishes its work; if that ends the computation, the observer may notice at once.
    m.action("Terminate", { i: nodes }, (s, { i }) => {
      if (!s.get(active, i)) return;
      const next = s.set(active, i, false);
      return terminated(next) && !s.get(detected) ? [next, next.set(detected, true)] : next;
    });

    // Active node i sends a message to node j, which may be itself.
    m.action("SendMessage", { i: nodes, j: nodes }, (s, { i, j }) => {
      if (!s.get(active, i)) return;
      return s.send(net, { to: j });
    });

    // A node receives a message, which makes it active.
    m.receive("ReceiveMessage", net, (s, message) => s.set(active, message.to, true));

    // The observer notices that the computation has ended.
    m.action("DetectTermination", {}, (s) => {
      if (!terminated(s)) return;
      return s.set(detected, true);
    });

    m.constraint("PendingWithinBound", (s) => nodes.every((i) => pending(s, i) <= p.maxPending));

    m.invariant("Safe", (s) => !s.get(detected) || terminated(s), {
      meaning: "termination is detected only if all nodes are inactive and no message is in flight",
      premise: (s) => s.get(detected),
    });
    m.stepProperty("Quiescence", (before, after) => !terminated(before) || terminated(after), {
      meaning: "a computation that has terminated does not resume",
    });
    m.reachable("Detected", (s) => s.get(detected));
    m.final("Over", (s) => s.get(detected));

    m.limit("maxPending", p.maxPending);
    m.simplifies({
      "global observer": "The observer sees all nodes and all messages at once.",
      "no payload": "A message has no content.",
    });
  },
});
