/** Three nodes pass a token round a ring. The only behaviour violates `NotArrived`, so a trace can have any length. */
import { defineSpec, integer, type OrderedId } from "dscheck";

type Node = OrderedId<"node">;

export default defineSpec({
  name: "relay",
  parameters: { steps: integer({ default: 20, min: 2, meaning: "steps of the counterexample" }) },
  model(m, p) {
    const nodes = m.orderedIds("node", 3);
    const [first] = nodes;
    const seen = m.perNode("seen", nodes, 0);
    const net = m.network<{ type: "Token"; from: Node; to: Node; count: number }>("net", nodes, {
      kind: "fifo",
    });
    const token = (from: Node, count: number) =>
      ({ type: "Token", from, to: nodes.members[count % nodes.size], count }) as const;

    m.action("Start", { i: [first] }, (s, { i }) =>
      s.get(seen, i) === 0 ? s.set(seen, i, 1).send(net, token(i, 1)) : undefined,
    );
    m.receive("Pass", net, (s, { to, count }) => s.set(seen, to, count + 1).send(net, token(to, count + 1)));

    m.invariant("NotArrived", (s) => nodes.every((i) => s.get(seen, i) < p.steps));
  },
});
