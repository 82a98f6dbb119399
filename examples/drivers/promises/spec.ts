/** Checks election.mjs through its driver. With `--set race=true`, two nodes become leaders. */
import { defineSpec, flag, integer, type LibraryMessage, type OrderedId } from "dscheck";

type Node = OrderedId<"node">;

interface View {
  readonly isLeader: boolean;
  readonly timers: number;
}

export default defineSpec({
  name: "promises",
  parameters: {
    nodes: integer({ default: 2, min: 1, meaning: "voters" }),
    campaigns: integer({ default: 2, meaning: "elections that may start" }),
    race: flag({ default: false, meaning: "a node records its vote only after an await" }),
  },
  model(m, p) {
    const nodes = m.orderedIds("node", p.nodes);
    const network = m.network<LibraryMessage<Node>>("net", nodes, { kind: "bag" });
    const driver = p.race ? "node driver.mjs --race" : "node driver.mjs";
    const cluster = m.implementation<Node, View>("voter", nodes, { driver, network });
    const campaigns = m.budget("campaigns", p.campaigns);

    m.action("Campaign", { i: nodes }, (s, { i }) => cluster.input(s.spend(campaigns), i, "campaign"));
    m.action(
      "Timer",
      { i: nodes },
      (s, { i }) => cluster.view(s, i).timers > 0 && cluster.input(s, i, "timer"),
    );
    m.final("Quiet", () => true);

    m.invariant("OneLeader", (s) => nodes.count((i) => cluster.view(s, i).isLeader) <= 1, {
      meaning: "at most one node is elected",
    });
    m.reachable("Elected", (s) => nodes.some((i) => cluster.view(s, i).isLeader));
  },
});
