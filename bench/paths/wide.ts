/** A wide, short search: each node picks one value, and tells it to the next node. It has (values + 1) ^ nodes sets. */
import { defineSpec, integer, type OrderedId } from "dscheck";

type Node = OrderedId<"node">;
type Picked = { type: "Picked"; from: Node; to: Node; value: number };

export default defineSpec({
  name: "wide",
  parameters: {
    nodes: integer({ default: 5, min: 2, max: 9, meaning: "nodes" }),
    values: integer({ default: 9, min: 1, max: 999, meaning: "the values that a node can pick" }),
  },
  model(m, p) {
    const nodes = m.orderedIds("node", p.nodes);
    const picked = m.perNode("picked", nodes, 0);
    const hasHeard = m.perNode("hasHeard", nodes, false);
    const net = m.network<Picked>("net", nodes, { kind: "bag" });
    const picks = m.budget("picks", p.nodes);
    const values = Array.from({ length: p.values }, (_, at) => at + 1);

    m.action("Pick", { i: nodes }, (s, { i }) => {
      if (s.get(picked, i) !== 0) return;
      const to = nodes.members[(nodes.members.indexOf(i) + 1) % p.nodes];
      return values.map((value) =>
        s.spend(picks).set(picked, i, value).send(net, { type: "Picked", from: i, to, value }),
      );
    });
    m.receive("OnPicked", net, "Picked", (s, { to }) => s.set(hasHeard, to, true));

    m.invariant("InRange", { i: nodes }, (s, { i }) => s.get(picked, i) <= p.values);
  },
});
