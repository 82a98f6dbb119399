/** Lemmas 3, 4, 5 and 11: the spends of a case, their causes, and the growth of the cases. */
import { Record, Set } from "immutable";
import type { ModelValue } from "../../../../src/index.ts";
import { type Situations, twoNodes } from "./situation.ts";

type Node = ModelValue<"node">;

export const SPENDS = {
  "a node makes the same spend twice, and needs an answer in between": {
    fails: ["OneRound"],
    declare(m) {
      const { a, b, at, net, message } = twoNodes(m);
      const pings = m.budget("pings", 2);
      m.action(
        "Ping",
        (s) => s.get(at, a) <= 1 && s.spend(pings).send(net, message("Ping", b, s.get(at, a))),
      );
      m.receive("OnPing", net, "Ping", (s, { n }) => s.send(net, message("Pong", a, n)));
      m.receive("OnPong", net, "Pong", (s, { to, n }) => s.set(at, to, n + 1));
      m.invariant("OneRound", (s) => s.get(at, a) < 2);
    },
  },
  "requests take their numbers from s.left, and the second depends on the first": {
    fails: ["NeverOvertaken"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const net = m.network<{ to: Node; n: number }>("net", nodes, { kind: "set" });
      const own = m.perNode("own", nodes, 0);
      const heard = m.perNode("heard", nodes, 0);
      const requests = m.budget("requests", 2);
      m.action("Request", { i: nodes, j: nodes }, (s, { i, j }) => {
        const n = 3 - s.left(requests);
        return (
          i !== j && s.get(heard, i) === n - 1 && s.spend(requests).set(own, i, n).send(net, { to: j, n })
        );
      });
      m.receive("OnPut", net, (s, { to, n }) => s.set(heard, to, n));
      m.invariant("NeverOvertaken", { i: nodes }, (s, { i }) => s.get(own, i) !== 1 || s.get(heard, i) !== 2);
    },
  },
  "a message first seems to need a spend of its receiver, but a longer way sends it without": {
    fails: ["NotBad"],
    declare(m) {
      const { a, b, at, net, message, move } = twoNodes(m);
      const timeouts = m.budget("timeouts", 1);
      const [idle, told, asking, bad] = [0, 1, 2, 9];
      move("Ask", a, [idle, asking], (s) => s.spend(timeouts).send(net, message("Ask", b)));
      move("Misbehave", a, [told, asking], (s) => s.spend(timeouts).send(net, message("Bad", b)));
      m.receive("OnAsk", net, "Ask", (s) => s.send(net, message("Go", a)));
      move("Wait", b, [0, 1]);
      move("Offer", b, [1, 2], (s) => s.send(net, message("Go", a)));
      m.receive("OnGo", net, "Go", (s) => s.get(at, a) === idle && s.set(at, a, told));
      m.receive("OnBad", net, "Bad", (s) => s.set(at, b, bad));
      m.invariant("NotBad", (s) => s.get(at, b) !== bad);
    },
  },
  "a step reads a budget before another node spends it": {
    fails: ["OneLeader"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const role = m.perNode("role", nodes, "idle");
      const elections = m.budget("elections", 1);
      m.action("Lease", { i: nodes }, (s, { i }) => s.left(elections) === 1 && s.set(role, i, "leased"));
      m.action("Elect", { i: nodes }, (s, { i }) => s.spend(elections).set(role, i, "elected"));
      m.invariant(
        "OneLeader",
        { i: nodes, j: nodes },
        (s, { i, j }) => s.get(role, i) !== "leased" || s.get(role, j) !== "elected",
      );
    },
  },
  "a spend depends on a Set that was filled at an earlier vertex": {
    fails: ["SmallQuorum"],
    declare(m) {
      const nodes = m.scalarset("node", 3);
      const net = m.network<{ from: Node; to: Node }>("net", nodes, { kind: "set" });
      const isReady = m.perNode("isReady", nodes, false);
      const peers = m.perNode("peers", nodes, Set<Node>());
      const quorum = m.perNode("quorum", nodes, 0);
      const changes = m.budget("changes", 1);
      m.action(
        "Hello",
        { i: nodes },
        (s, { i }) =>
          !s.get(isReady, i) &&
          s.set(isReady, i, true).send(
            net,
            nodes.others(i).map((to) => ({ from: i, to })),
          ),
      );
      m.receive(
        "OnHello",
        net,
        (s, { from, to }) => !s.get(isReady, to) && s.update(peers, to, (all) => all.add(from)),
      );
      m.action(
        "Resize",
        { i: nodes },
        (s, { i }) => s.get(isReady, i) && s.spend(changes).set(quorum, i, s.get(peers, i).size),
      );
      m.invariant("SmallQuorum", { i: nodes }, (s, { i }) => s.get(quorum, i) < 2);
    },
  },
  "a loop over ids reads a budget only if it does not stop early": {
    fails: [],
    objection: "Try reads a budget only for some order of the ids",
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const tries = m.budget("tries", 1);
      m.action(
        "Try",
        { i: nodes },
        (s, { i }) => nodes.some((j) => j === i || s.left(tries) < 0) && s.spend(tries),
      );
    },
  },
  "two variables have a field of the same name": {
    fails: ["OwnBallotIsPromised"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const acceptor = m.perNode("acceptor", nodes, Record({ ballot: 0 }, "Acceptor")());
      const proposer = m.perNode("proposer", nodes, Record({ ballot: 0 }, "Proposer")());
      const ballots = m.budget("ballots", 1);
      m.action("Promise", { i: nodes }, (s, { i }) =>
        s.spend(ballots).update(acceptor, i, (me) => me.set("ballot", me.ballot + 1)),
      );
      m.action("Prepare", { i: nodes }, (s, { i }) =>
        s.spend(ballots).update(proposer, i, (me) => me.set("ballot", me.ballot + 1)),
      );
      m.invariant(
        "OwnBallotIsPromised",
        { i: nodes },
        (s, { i }) => s.get(proposer, i).ballot <= s.get(acceptor, i).ballot,
      );
    },
  },
  "one node starts as the leader, and only the spend of another node fails": {
    fails: ["LeaderIsNewest"],
    declare(m) {
      const nodes = m.scalarset("node", 3);
      const leads = m.perNode("leads", nodes, false);
      const term = m.perNode("term", nodes, 0);
      const elections = m.budget("elections", 1);
      m.initial((s, arrange) => s.set(leads, arrange(nodes)[0], true));
      m.action("Stand", { i: nodes }, (s, { i }) => s.spend(elections).set(term, i, 1));
      m.invariant(
        "LeaderIsNewest",
        { i: nodes, j: nodes },
        (s, { i, j }) => !s.get(leads, i) || s.get(term, i) >= s.get(term, j),
      );
    },
  },
} satisfies Situations;
