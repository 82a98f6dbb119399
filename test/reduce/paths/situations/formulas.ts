/** Lemmas 6 to 10: the clauses of a formula, the paths that are excluded, and the questions. */
import { Set } from "immutable";
import { assert, type ModelValue } from "../../../../src/index.ts";
import { type Situations, twoNodes } from "./situation.ts";

export const FORMULAS = {
  "a walk leaves a vertex of an inner cycle by two moves": {
    fails: ["NotAll"],
    declare(m) {
      const { a, b, at, net, message, move } = twoNodes(m);
      const moves = [
        [0, 1],
        [1, 2],
        [1, 3],
        [2, 4],
        [3, 4],
        [4, 1],
        [4, 5],
      ];
      const wanted = [1, 2, 6];
      for (const [n, ends] of moves.entries())
        move(`Move${n}`, a, ends, (s) => s.send(net, message("Moved", b, n)));
      m.receive("OnMoved", net, "Moved", (s, { n }) =>
        n === wanted[s.get(at, b)] ? s.update(at, b, (old) => old + 1) : s,
      );
      m.invariant("NotAll", (s) => s.get(at, b) < wanted.length);
    },
  },
  "one invariant fails only if two messages cause each other, and a second one really fails": {
    fails: ["NoEcho"],
    declare(m) {
      const { a, b, at, net, message, move } = twoNodes(m);
      move("Wait", a, [0, 1]);
      move("WaitLonger", a, [1, 2]);
      move("Skip", a, [0, 5]);
      move("Start", a, [2, 3], (s) => s.send(net, message("Ping", b)));
      m.receive("OnPing", net, "Ping", (s) => s.set(at, b, 9).send(net, message("Pong", a)));
      m.receive(
        "OnPong",
        net,
        "Pong",
        (s) => [3, 5].includes(s.get(at, a)) && s.update(at, a, (n) => n + 1).send(net, message("Ping", b)),
      );
      m.invariant("NoEchoWithoutStart", (s) => s.get(at, a) !== 6);
      m.invariant("NoEcho", (s) => s.get(at, a) !== 4);
    },
  },
  "two steps have the same effect, but spend different budgets": {
    fails: ["VoteIsKept"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const role = m.perNode("role", nodes, "leader");
      const crashes = m.budget("crashes", 1);
      const timeouts = m.budget("timeouts", 1);
      m.action("Crash", { i: nodes }, (s, { i }) =>
        s.spend(crashes).set(role, i, s.get(role, i) === "leader" ? "follower" : "lost"),
      );
      m.action(
        "Timeout",
        { i: nodes },
        (s, { i }) => s.get(role, i) === "leader" && s.spend(timeouts).set(role, i, "follower"),
      );
      m.invariant("VoteIsKept", { i: nodes }, (s, { i }) => s.get(role, i) !== "lost");
    },
  },
  "a spend changes nothing but its budget": {
    fails: ["NeverExpires"],
    declare(m) {
      const { a, at, move } = twoNodes(m);
      const ticks = m.budget("ticks", 1);
      move("Tick", a, [0, 0], (s) => s.spend(ticks));
      move("Expire", a, [0, 1], (s) => s.left(ticks) === 0 && s);
      m.invariant("NeverExpires", (s) => s.get(at, a) === 0);
    },
  },
  "two Sets are full together only after a detour": {
    fails: ["NoClash"],
    declare(m) {
      const { nodes, a, at, move } = twoNodes(m);
      const readers = m.perNode("readers", nodes, Set<number>());
      const writers = m.perNode("writers", nodes, Set<number>());
      move("Read", a, [0, 0], (s) => s.set(readers, a, Set([1])).set(writers, a, Set()));
      move("Write", a, [0, 0], (s) => s.set(readers, a, Set()).set(writers, a, Set([1])));
      move("Crash", a, [0, 1]);
      move("Recover", a, [1, 0], (s) => s.set(readers, a, Set([1])).set(writers, a, Set([1])));
      move("Clash", a, [0, 2], (s) => s.get(readers, a).size > 0 && s.get(writers, a).size > 0 && s);
      m.invariant("NoClash", (s) => s.get(at, a) !== 2);
    },
  },
  "an assertion on a Set fails after the last spend": {
    fails: ["OnPut"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const net = m.network<{ from: ModelValue<"node">; to: ModelValue<"node">; n: number }>("net", nodes, {
        kind: "set",
      });
      const seen = m.perNode("seen", nodes, Set<number>());
      const sends = m.budget("sends", 2);
      m.action(
        "Send",
        { i: nodes, j: nodes },
        (s, { i, j }) => i !== j && s.spend(sends).send(net, { from: i, to: j, n: s.left(sends) }),
      );
      m.receive("OnPut", net, (s, { to, n }) => {
        assert(!s.get(seen, to).has(n - 1), "out of order");
        return s.update(seen, to, (all) => all.add(n));
      });
    },
  },
  "a restart breaks a step property": {
    fails: ["TermNeverFalls"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const term = m.perNode("term", nodes, 0, { persistent: false });
      const log = m.perNode("log", nodes, 0, { persistent: true });
      const elections = m.budget("elections", 1);
      m.faults(nodes, { restart: "any" });
      m.action("Stand", { i: nodes }, (s, { i }) => s.spend(elections).set(term, i, 1).set(log, i, 1));
      m.stepProperty("TermNeverFalls", { i: nodes }, (s, t, { i }) => t.get(term, i) >= s.get(term, i));
    },
  },
  "an exempt action and a checked one make the same move": {
    fails: ["NeverFalls"],
    declare(m) {
      const { a, b, at, net, message, move } = twoNodes(m);
      move("Rise", a, [0, 1]);
      move("Reset", a, [1, 0]);
      move("Order", b, [0, 1], (s) => s.send(net, message("Fall", a)));
      m.receive("OnFall", net, "Fall", (s) => s.set(at, a, 0));
      m.stepProperty("NeverFalls", (s, t) => t.get(at, a) >= s.get(at, a), { except: ["Reset"] });
    },
  },
  "a step property applies only to the loss of a message": {
    fails: [],
    declare(m) {
      const nodes = m.scalarset("node", 1);
      const term = m.perNode("term", nodes, 0);
      const sends = m.budget("sends", 1);
      const net = m.network<{ to: ModelValue<"node"> }>("net", nodes, {
        kind: "bag",
        loss: m.faultBudget("loss", 1),
      });
      m.action("Send", { i: nodes }, (s, { i }) => s.spend(sends).send(net, { to: i }));
      m.stepProperty("Kept", { i: nodes }, (s, t, { i }) => s.get(term, i) === t.get(term, i), {
        except: ["Send"],
      });
    },
  },
  "a step property uses the option sees": {
    fails: ["RebootKeepsTerm"],
    objection: "the spec has the option sees",
    declare(m) {
      const { nodes, a, at, move } = twoNodes(m);
      move("Stand", a, [0, 1]);
      m.action("Reboot", { i: nodes }, (s, { i }) => s.set(at, i, 0));
      m.stepProperty(
        "RebootKeepsTerm",
        (s, t, { Reboot }: { Reboot: unknown }) => Reboot === null || t.get(at, a) === s.get(at, a),
        { sees: { Reboot: ["i"] } },
      );
    },
  },
  "an invariant throws": {
    fails: ["Defined"],
    declare(m) {
      const { a, at, move } = twoNodes(m);
      move("Rise", a, [0, 1]);
      m.invariant("Defined", (s) => ["first"][s.get(at, a)].length > 0);
    },
  },
  "no node can lead, so a goal is not reached": {
    fails: ["SomeLeader"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const votes = m.perNode("votes", nodes, 0);
      m.action("Stand", { i: nodes }, (s, { i }) => s.set(votes, i, 1));
      m.invariant("OneLeader", (s) => nodes.count((i) => s.get(votes, i) >= nodes.majority) <= 1);
      m.reachable("SomeLeader", { i: nodes }, (s, { i }) => s.get(votes, i) >= nodes.majority);
    },
  },
} satisfies Situations;
