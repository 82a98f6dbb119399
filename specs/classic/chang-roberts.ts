/**
 * Chang and Roberts: nodes on a unidirectional ring elect the initiator with the smallest identity.
 *
 * Source: Chang and Roberts, "An improved algorithm for decentralized extrema-finding in circular
 * configurations of processes", CACM 22(5), 1979; ChangRoberts in tlaplus/Examples, with identities that
 * increase along the ring.
 * Abstracted away: the leader's work; no node fails. Any set of nodes may start the election.
 * Network: one link from each node to the next, on which messages overtake each other; none is lost, and an
 * identity is on a link at most once.
 * Bounds: none; the model is finite.
 *
 * Correctness: the winner is the initiator with the smallest identity, and all other nodes have lost.
 */
import { anyOf, defineSpec, integer, type OrderedId } from "dscheck";
import { Record } from "immutable";

type Node = OrderedId<"nodes">;

interface ProcessFields {
  initiator: boolean;
  /** Whether the node has taken its Start step, in which an initiator sends its own identity. */
  started: boolean;
  status: "candidate" | "lost" | "won";
}

const Process = Record<ProcessFields>({ initiator: false, started: false, status: "lost" }, "Process");

interface Message {
  readonly to: Node;
  readonly id: Node;
}

export default defineSpec({
  name: "chang-roberts",
  summary: "leader election on a unidirectional ring",
  source: "Chang, Roberts: An improved algorithm for decentralized extrema-finding, CACM 22(5), 1979",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 8, meaning: "number of nodes in the ring" }),
  },
  model(m, p) {
    const nodes = m.orderedIds("nodes", p.nodes);

    // Any set of nodes initiates the election; the others take part as losers.
    const starts = [Process(), Process({ initiator: true, status: "candidate" })];
    const process = m.perNode("process", nodes, anyOf(starts));
    const net = m.network<Message>("net", nodes, { kind: "set" });

    const successor = (i: Node): Node => nodes.members[i.number % nodes.size]!;

    // Node i starts: an initiator sends its identity to the next node.
    m.action("Start", { i: nodes }, (s, { i }) => {
      const self = s.get(process, i);
      if (self.started) return;
      const next = s.set(process, i, self.set("started", true));
      return self.initiator ? next.send(net, { to: successor(i), id: i }) : next;
    });

    // A node that has lost forwards every identity. A candidate that receives its own identity wins. It drops a greater
    // identity. If it receives a smaller identity, it loses and forwards that identity.
    m.receive("ReceiveIdentity", net, (s, { to: i, id }) => {
      const self = s.get(process, i);
      if (!self.started) return;
      if (self.status === "lost") return s.send(net, { to: successor(i), id });
      if (id === i) return s.set(process, i, self.set("status", "won"));
      if (id > i) return s;
      return s.set(process, i, self.set("status", "lost")).send(net, { to: successor(i), id });
    });

    m.final("ElectionIsOver", (s) => {
      const nobodyInitiated = nodes.every((i) => !s.get(process, i).initiator);
      return nobodyInitiated || nodes.some((i) => s.get(process, i).status === "won");
    });

    m.invariant(
      "Correctness",
      { i: nodes },
      (s, { i }) => {
        const self = s.get(process, i);
        if (self.status !== "won") return true;
        const beats = (j: Node): boolean => {
          const other = s.get(process, j);
          return other.status === "lost" && (!other.initiator || i < j);
        };
        return self.initiator && nodes.others(i).every(beats);
      },
      {
        meaning: "the winner is the initiator with the smallest id, and all other nodes have lost",
        premise: (s, { i }) => s.get(process, i).status === "won",
      },
    );
    m.reachable("Elected", (s) => nodes.some((i) => s.get(process, i).status === "won"));

    m.simplifies({
      "no failures": "No node fails, and no message is lost, unless --faults allows it.",
      "no work": "The leader does nothing after its election.",
    });
  },
});
