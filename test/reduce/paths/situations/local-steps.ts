/** Lemmas 1 and 2: networks, values, and the places that a step reads and writes. */
import { List, Map, Record } from "immutable";
import { assert, type Model, type ModelValue } from "../../../../src/index.ts";
import { type Peer, type Situations, twoNodes } from "./situation.ts";

type Node = ModelValue<"node">;

const Leader = Record({ match: Map<Peer, number>() }, "Leader");
const Checkpoint = Record({ clock: Map<Node, number>() }, "Checkpoint");
const Server = Record(
  { clock: Map<Node, number>(), saved: null as ReturnType<typeof Checkpoint> | null },
  "Server",
);
const Add = Record<{ added?: number; removed?: number }>({ added: 0 }, "Add");
const Remove = Record<{ added?: number; removed?: number }>({ removed: 0 }, "Remove");

/** Node `a` sends 1 and then 2, and `b` stores each number that it receives. */
function twoPuts(m: Model, kind: "fifo" | "fifo-no-repeat") {
  const declared = twoNodes(m, kind);
  const { a, b, at, net, message, move } = declared;
  move("Send", a, [0, 2], (s) => s.send(net, [message("Put", b, 1), message("Put", b, 2)]));
  m.receive("OnPut", net, "Put", (s, { to, n }) => s.set(at, to, n));
  return declared;
}

/** Node `a` has a Map by node, and a number that a property can read. */
function withMap(m: Model) {
  const declared = twoNodes(m);
  const { nodes } = declared;
  return { ...declared, leader: m.perNode("leader", nodes, Leader({ match: nodes.toMap(() => 0) })) };
}

export const LOCAL_STEPS = {
  "a bag holds two equal messages": {
    fails: ["OneAck"],
    objection: "OneAck fails on paths that have no real trace",
    declare(m) {
      const { a, b, at, net, message } = twoNodes(m, "bag");
      const count = m.bound("count", 2);
      m.action(
        "Send",
        (s) =>
          s.within(count, s.get(at, a) + 1) && s.update(at, a, (n) => n + 1).send(net, message("Ack", b)),
      );
      m.receive(
        "OnAck",
        net,
        "Ack",
        (s) => s.within(count, s.get(at, b) + 1) && s.update(at, b, (n) => n + 1),
      );
      m.invariant("OneAck", (s) => s.get(at, b) < 2);
    },
  },
  "the token starts in the network": {
    fails: ["OneHolder"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const net = m.network<{ to: Node }>("net", nodes, { kind: "set" });
      const holds = m.perNode("holds", nodes, false);
      m.initial((s, arrange) => s.send(net, { to: arrange(nodes)[0] }));
      m.receive("OnToken", net, (s, { to }) => s.set(holds, to, true));
      m.action(
        "Pass",
        { i: nodes, j: nodes },
        (s, { i, j }) => i !== j && s.get(holds, i) && s.send(net, { to: j }),
      );
      m.invariant("OneHolder", (s) => nodes.count((i) => s.get(holds, i)) <= 1);
    },
  },
  "a property needs the order of a queue": {
    fails: [],
    objection: "InOrder fails on paths that have no real trace",
    declare(m) {
      const { nodes, at } = twoPuts(m, "fifo-no-repeat");
      m.stepProperty("InOrder", { i: nodes }, (s, t, { i }) => t.get(at, i) >= s.get(at, i));
    },
  },
  "a violation waits behind another message of a queue": {
    fails: ["NotLast"],
    declare(m) {
      const { b, at } = twoPuts(m, "fifo");
      m.invariant("NotLast", (s) => s.get(at, b) !== 2);
    },
  },
  "a message is first in its queue only after the queue is cleared": {
    fails: ["NotSecond"],
    declare(m) {
      const { a, b, at, net, message, move } = twoNodes(m, "fifo");
      move("Send", a, [0, 1], (s) => s.send(net, message("Stuck", b)));
      move("Reconnect", a, [1, 2], (s) => s.clear(net, a, b).send(net, message("Second", b)));
      m.receive("OnSecond", net, "Second", (s) => s.set(at, b, 1));
      m.invariant("NotSecond", (s) => s.get(at, b) === 0);
    },
  },
  "a written m.ignore is true": {
    fails: ["NotLast"],
    declare(m) {
      const { a, b, at, net, message, move } = twoNodes(m, "bag");
      move("Send", a, [0, 2], (s) => s.send(net, [message("Put", b, 1), message("Put", b, 2)]));
      m.receive("OnPut", net, "Put", (s, { to, n }) => (n <= s.get(at, to) ? s : s.set(at, to, n)));
      m.ignore(net, at, (mine, { n }) => n <= mine);
      m.invariant("NotLast", (s) => s.get(at, b) !== 2);
    },
  },
  "an action catches the exception of its assertion": {
    fails: ["Apply"],
    declare(m) {
      const { a, at } = twoNodes(m);
      m.action("Apply", (s) => {
        try {
          assert(s.get(at, a) === 0, "applied twice");
          return s.set(at, a, 1);
        } catch {
          return undefined;
        }
      });
    },
  },
  "a loop over ids counts its calls, so it has another result without early stops": {
    fails: ["NoSecondAsked"],
    declare(m) {
      const nodes = m.scalarset("node", 3);
      const asked = m.perNode("asked", nodes, 0);
      m.action("Ask", { i: nodes }, (s, { i }) => {
        let count = 0;
        nodes.some(() => ++count >= 2);
        return s.set(asked, i, count);
      });
      m.invariant("NoSecondAsked", { i: nodes }, (s, { i }) => s.get(asked, i) !== 2);
    },
  },
  "a set of ids is given by names": {
    fails: ["Agreement"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const values = m.scalarset("value", ["x", "y"]);
      const decided = m.perNode("decided", nodes, null as ModelValue<"value"> | null);
      m.action(
        "Decide",
        { i: nodes, v: values },
        (s, { i, v }) => s.get(decided, i) === null && s.set(decided, i, v),
      );
      m.invariant("Agreement", (s) => values.count((v) => nodes.some((i) => s.get(decided, i) === v)) <= 1);
    },
  },
  "a function says what a restart keeps": {
    fails: ["NoTornWrite"],
    declare(m) {
      const nodes = m.scalarset("node", 1);
      const log = m.perNode("log", nodes, List<string>(), { persistent: (before) => before.butLast() });
      m.faults(nodes, { restart: "any" });
      m.action(
        "Write",
        { i: nodes },
        (s, { i }) => s.get(log, i).isEmpty() && s.set(log, i, List(["begin", "end"])),
      );
      m.invariant("NoTornWrite", { i: nodes }, (s, { i }) => s.get(log, i).size !== 1);
    },
  },
  "records of two types have equal values": {
    fails: ["NeverRemoved"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const last = m.perNode("last", nodes, null as ReturnType<typeof Add> | null);
      m.action("Add", { i: nodes }, (s, { i }) => s.set(last, i, Add({ added: 1 })));
      m.action(
        "Remove",
        { i: nodes },
        (s, { i }) => s.get(last, i) === null && s.set(last, i, Remove({ removed: 1 })),
      );
      m.invariant("NeverRemoved", { i: nodes }, (s, { i }) => !s.get(last, i)?.has("removed"));
    },
  },
  "a node saves its Map inside another record, and rolls back to it": {
    fails: ["ClockNeverFalls"],
    declare(m) {
      const nodes = m.scalarset("node", 2);
      const server = m.perNode("server", nodes, Server({ clock: nodes.toMap(() => 0) }));
      m.action("Save", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return me.saved === null && s.set(server, i, me.set("saved", Checkpoint({ clock: me.clock })));
      });
      m.action("Tick", { i: nodes }, (s, { i }) =>
        s.update(server, i, (me) => me.set("clock", me.clock.set(i, 1))),
      );
      m.action("RollBack", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return (
          me.saved !== null && s.set(server, i, me.set("clock", me.clock.set(i, me.saved.clock.get(i)!)))
        );
      });
      m.stepProperty(
        "ClockNeverFalls",
        { i: nodes },
        (s, t, { i }) => t.get(server, i).clock.get(i)! >= s.get(server, i).clock.get(i)!,
      );
    },
  },
  "the size and the sum of a Map flow into a message, after a deletion": {
    fails: ["NoGap"],
    declare(m) {
      const { nodes, a, b, at, net, message, move, leader } = withMap(m);
      move("Track", a, [0, 1], (s) =>
        s.update(leader, a, (me) =>
          me.set(
            "match",
            nodes.toMap((j) => j.number),
          ),
        ),
      );
      m.action(
        "Drop",
        { j: nodes },
        (s, { j }) => s.get(at, a) === 1 && s.update(leader, a, (me) => me.set("match", me.match.delete(j))),
      );
      move("Report", a, [1, 2], (s) => {
        const { match } = s.get(leader, a);
        return s.send(net, message("Report", b, 10 * match.size + match.reduce((sum, one) => sum + one, 0)));
      });
      m.receive("OnReport", net, "Report", (s, { n }) => (n === 12 ? s.set(at, b, 9) : s));
      m.invariant("NoGap", (s) => s.get(at, b) !== 9);
    },
  },
  "a step reads one key of a Map, which changes later": {
    fails: ["NotMatched"],
    declare(m) {
      const { a, b, at, move, leader } = withMap(m);
      move("Commit", a, [0, 1], (s) => s.get(leader, a).match.get(b) === 1 && s);
      m.action("Match", (s) => s.update(leader, a, (me) => me.set("match", me.match.set(b, 1))));
      m.invariant("NotMatched", (s) => s.get(at, a) === 0);
    },
  },
  "a step iterates over a Map, which changes later": {
    fails: ["NotMatched"],
    declare(m) {
      const { a, b, at, move, leader } = withMap(m);
      move("Commit", a, [0, 1], (s) => s.get(leader, a).match.some((index) => index === 1) && s);
      m.action("Match", (s) => s.update(leader, a, (me) => me.set("match", me.match.set(b, 1))));
      m.invariant("NotMatched", (s) => s.get(at, a) === 0);
    },
  },
  "a step stores a whole Map in a List, without reading a key": {
    fails: ["NotSaved"],
    declare(m) {
      const { nodes, a, b, at, move, leader } = withMap(m);
      const saved = m.perNode("saved", nodes, List<Map<Peer, number>>());
      m.action("Save", (s) => s.set(saved, a, List([s.get(leader, a).match])));
      m.action("Match", (s) => s.update(leader, a, (me) => me.set("match", me.match.set(b, 1))));
      move("Restore", a, [0, 1], (s) => s.get(saved, a).first()?.get(b) === 1 && s);
      m.invariant("NotSaved", (s) => s.get(at, a) === 0);
    },
  },
} satisfies Situations;
