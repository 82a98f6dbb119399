import { defineSpec, flag, integer, type ModelValue, type StateView } from "dscheck";

type Node = ModelValue<"node">;
type News = { readonly type: "News"; readonly to: Node };

export default defineSpec({
  name: "broadcast",
  summary: "a sender that may crash half-way, and receivers that pass on what they get",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 8, meaning: "receivers" }),
    relay: flag({ default: true, meaning: "who gets the news first tells all others" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const sent = m.cell("sent", false);
    const knows = m.perNode("knows", nodes, false);
    const net = m.network<News>("net", nodes, { kind: "set" });

    // The sender reaches some of them, any: then it crashes, or it does not.
    m.action("Broadcast", { reached: nodes.subsets() }, (s, { reached }) => {
      if (s.get(sent)) return;
      const news = reached.map((to) => ({ type: "News", to }));
      return s.set(sent, true).send(net, news);
    });

    m.receive("Learn", net, "News", (s, { to }) => {
      if (s.get(knows, to)) return s;
      const told = s.set(knows, to, true);
      const news = nodes.others(to).map((other) => ({ type: "News", to: other }));
      return p.relay ? told.send(net, news) : told;
    });

    const isQuiet = (s: StateView) => nodes.every((i) => s.mailbox(net, i).isEmpty());
    m.invariant("AllOrNone", (s) => !isQuiet(s) || nodes.count((i) => s.get(knows, i)) % nodes.size === 0, {
      meaning: "when no message is under way, all receivers know the news, or none does",
    });
    m.final("Told", (s) => s.get(sent));
  },
});
