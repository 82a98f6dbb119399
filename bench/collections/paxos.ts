/** Single-decree Paxos, in which each node accepts, and leads the ballots that it starts (Lamport: Paxos made simple, 2001). */
import { defineSpec, integer } from "dscheck";
import { Record, Set } from "immutable";
import { form, type Node, system } from "./forms.ts";

interface Message {
  readonly type: "Prepare" | "Promise" | "Accept";
  readonly from: Node;
  readonly to: Node;
  readonly ballot: number;
  /** Of a promise: the ballot of the sender's last vote, 0 for none. */
  readonly votedIn: number;
  readonly proposal: number;
}

/** `leads` is 0 unless the node collects promises; `latest` and `proposal` are then those of the latest vote in them. */
const Own = Record(
  { promised: 0, votedIn: 0, voted: 0, leads: 0, promises: Set<Node>(), latest: 0, proposal: 0 },
  "Own",
);

export default defineSpec({
  name: "paxos-forms",
  parameters: {
    form,
    nodes: integer({ default: 3, min: 1, max: 7, meaning: "nodes" }),
    ballots: integer({ default: 2, min: 1, max: 9, meaning: "ballots, each with a proposal of its own" }),
  },
  model(m, p) {
    const nodes = m.scalarset("nodes", p.nodes);
    const { get, set, send, receive } = system<ReturnType<typeof Own>, Message>(m, p.form, nodes, Own());
    const started = m.cell("started", 0);
    const toAll = (type: Message["type"], from: Node, ballot: number, proposal: number) =>
      nodes.map((to) => ({ type, from, to, ballot, votedIn: 0, proposal }));

    m.action("Prepare", { i: nodes }, (s, { i }) => {
      const ballot = s.get(started) + 1;
      if (ballot > p.ballots) return;
      const own = get(s, i).merge({ leads: ballot, promises: Set(), latest: 0, proposal: ballot });
      return send(set(s.set(started, ballot), i, own), toAll("Prepare", i, ballot, 0));
    });

    receive("Promise", (s, { type, from, to, ballot }) => {
      if (type !== "Prepare") return;
      const own = get(s, to);
      if (ballot <= own.promised) return;
      return send(set(s, to, own.set("promised", ballot)), [
        { type: "Promise", from: to, to: from, ballot, votedIn: own.votedIn, proposal: own.voted },
      ]);
    });

    receive("Collect", (s, { type, from, to, ballot, votedIn, proposal }) => {
      if (type !== "Promise") return;
      const own = get(s, to);
      if (ballot !== own.leads) return;
      const informed = votedIn > own.latest ? own.merge({ latest: votedIn, proposal }) : own;
      return set(s, to, informed.set("promises", own.promises.add(from)));
    });

    m.action("Propose", { i: nodes }, (s, { i }) => {
      const own = get(s, i);
      if (own.promises.size < nodes.majority) return;
      const done = own.merge({ leads: 0, promises: Set(), latest: 0, proposal: 0 });
      return send(set(s, i, done), toAll("Accept", i, own.leads, own.proposal));
    });

    receive("Vote", (s, { type, to, ballot, proposal }) => {
      if (type !== "Accept") return;
      const own = get(s, to);
      if (ballot < own.promised) return;
      return set(s, to, own.merge({ promised: ballot, votedIn: ballot, voted: proposal }));
    });

    m.invariant("ChosenStays", { i: nodes }, (s, { i }) => {
      const { votedIn, voted } = get(s, i);
      if (votedIn === 0 || nodes.count((j) => get(s, j).votedIn === votedIn) < nodes.majority) return true;
      return nodes.every((j) => get(s, j).votedIn < votedIn || get(s, j).voted === voted);
    });
  },
});
