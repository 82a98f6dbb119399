/** Tiny specs that each break one condition of `m.rounds`, with a part of the reason that the search must give. */
import { List } from "immutable";
import { assert } from "../../../src/index.ts";
import {
  both,
  changing,
  declareWin,
  dropStale,
  handler,
  type More,
  type Node,
  Server,
  type Variant,
} from "../terms.ts";

export const BROKEN: [because: string, More, Variant?][] = [
  [
    "action DropStale only drops messages of other rounds",
    (m, { server, net }) =>
      m.receive("DropStale", net, (s, { to, term }) => term < s.get(server, to).term && s),
  ],
  [
    "action DropEarly only drops messages of other rounds",
    (m, { server, net }) =>
      m.receive("DropEarly", net, (s, { to, term }) => {
        const me = s.get(server, to);
        return term > me.term && me.votes > 0 && s;
      }),
  ],
  [
    "action Reset lowers the round of a node from 1 to 0",
    (m, { nodes, server, once }) =>
      m.action("Reset", { i: nodes }, (s, { i }) => s.spend(once).set(server, i, Server())),
  ],
  [
    "action Poll sends",
    (m, { nodes, server, net, once }) =>
      m.action("Poll", { i: nodes }, (s, { i }) =>
        s.spend(once).send(net, { type: "Lead", from: i, to: i, term: s.get(server, i).term + 1 }),
      ),
  ],
  [
    "action Peek ends in round 0 when it receives",
    (m, { server, net }) =>
      m.receive("Peek", net, (s, { to }) => s.update(server, to, (me) => me.set("votes", 2))),
  ],
  [
    "action Late has an effect when a node in round 2 receives",
    (m, { server, net }) =>
      m.receive(
        "Late",
        net,
        (s, { to, term }) =>
          term + 1 === s.get(server, to).term && s.update(server, to, (me) => me.set("votes", 2)),
      ),
  ],
  [
    "action Jump depends on a field that `forget` changes",
    (m, { nodes, server, once }) =>
      m.action("Jump", { i: nodes }, (s, { i }) => {
        const { term, votes } = s.get(server, i);
        return votes > 0 && s.spend(once).set(server, i, Server({ term: term + 2 }));
      }),
  ],
  [
    "action Carry depends on a field that `forget` changes",
    (m, { server, net }) =>
      m.receive(
        "Carry",
        net,
        (s, { to, term }) =>
          term > s.get(server, to).term && s.update(server, to, (me) => me.set("term", term)),
      ),
  ],
  [
    "Voted reads a field that `forget` changes",
    (m, { nodes, server }) => m.invariant("Voted", { i: nodes }, (s, { i }) => s.get(server, i).votes < 2),
  ],
  [
    "action Count reads starts",
    (m, { starts, once }) => m.action("Count", (s) => s.left(starts) === 1 && s.spend(once)),
  ],
  [
    "action Compare reads server of another node",
    (m, { nodes, server, once }) =>
      m.action("Compare", (s) => nodes.every((i) => s.get(server, i).term > 0) && s.spend(once)),
  ],
  [
    "action Flag changes flag",
    (m) => {
      const flag = m.cell("flag", false);
      m.action("Flag", (s) => s.set(flag, true));
    },
  ],
  [
    "the history log depends on the order of the events of rounds",
    (m, { nodes, server }) => {
      const notes = m.budget("notes", 2);
      const log = m.history("log", List<number>(), (all, term: number) => all.push(term));
      m.action("Note", { i: nodes }, (s, { i }) => s.spend(notes).record(log, s.get(server, i).term));
    },
  ],
  [
    "Calm reads the network",
    (m, { nodes, net }) => m.invariant("Calm", { i: nodes }, (s, { i }) => s.mailbox(net, i).size < 9),
  ],
  [
    "step property Both reads more than the variable of one node",
    (m, { nodes, server }) =>
      m.stepProperty("Both", (s, t) => nodes.every((i) => t.get(server, i).term >= s.get(server, i).term)),
  ],
  [
    "step property Rises fails if its node does not change",
    (m, { nodes, server }) =>
      m.stepProperty("Rises", { i: nodes }, (s, t, { i }) => t.get(server, i).term > s.get(server, i).term),
  ],
  [
    "step property Sees has the option sees",
    (m) => m.stepProperty("Sees", (_, __, _seen) => true, { sees: { Start: ["i"] } }),
  ],
  ["the spec has the constraint Any", (m) => m.constraint("Any", () => true)],
  [
    "an initial state has a message in flight",
    (m, { nodes, net }) =>
      m.initial((s) =>
        s.send(
          net,
          nodes.map((to) => ({ type: "Lead", from: to, to, term: 1 })),
        ),
      ),
  ],
  [
    "the nodes start in different rounds",
    (m, { nodes, server }) => m.initial((s) => nodes.map((i) => s.set(server, i, Server({ term: 1 })))),
  ],
  ["`forget` changes the round of", () => {}, { forget: () => Server() }],
  ["or its own result", () => {}, { forget: (me) => me.set("votes", 1 - me.votes) }],
  ["`forget` fails", () => {}, { forget: () => JSON.parse("") }],
  ["`of` gives no whole number", () => {}, { of: (me) => me.term - 1 }],
  ["`of` gives no whole number from 0", () => {}, { of: (me) => me.term / 2 }],
  ["`ofMessage` gives no whole number", () => {}, { ofMessage: () => 2 ** 30 }],
  [
    "action Mark records an event, but belongs to no node",
    (m, { once }) => {
      const past = m.history("past", 0, (_, event: number) => event);
      m.action("Mark", (s) => s.spend(once).record(past, 1));
    },
  ],
  [
    "action Tell changes side",
    (m, { nodes, once }) => {
      const side = m.network<{ to: Node }>("side", nodes, { kind: "bag" });
      m.action("Tell", { to: nodes }, (s, { to }) => s.spend(once).send(side, { to }));
    },
  ],
  [
    "action Purge changes net",
    (m, { net }) => m.receive("Purge", net, (s, { to, from }) => s.clear(net, from, to), { keep: true }),
  ],
  [
    "action Twice changes net",
    (m, { net }) => m.receive("Twice", net, (s, message) => s.discard(net, message)),
  ],
  [
    "action Spy reads server of another node",
    (m, { net, server }) => m.receive("Spy", net, (s, { from }) => s.get(server, from).leads && s),
  ],
  ["action Pay ends in round 0", handler("Pay", (s, { me, term, once }) => term > me.term && s.spend(once))],
  [
    "action PayLate has an effect",
    handler("PayLate", (s, { me, term, once }) => term < me.term && s.spend(once)),
  ],
  [
    "action CountLate reads starts",
    handler("CountLate", (s, { me, term, starts }) => term < me.term && s.left(starts) > 5 && s),
  ],
  [
    "action Strict may throw",
    handler("Strict", (s, { me, term }) => {
      assert(term >= me.term, "the message is not stale");
      return s;
    }),
  ],
  // The first record of a round hides one of each pair of effects, whichever record that is.
  ...[true, false].flatMap((leads): [string, More][] => [
    [
      `action If${leads} has an effect`,
      handler(`If${leads}`, (s, { me, term, once }) => term < me.term && me.leads === leads && s.spend(once)),
    ],
    [
      `action Put${leads} has an effect`,
      handler(
        `Put${leads}`,
        (s, { me, term, to, server }) =>
          term < me.term && s.set(server, to, Server({ term: me.term, leads, votes: Number(leads) })),
      ),
    ],
    [
      `action Change${leads} has an effect`,
      (m, declared) => {
        const change = m.change(declared.server, (me, given: boolean) => me.set("leads", given));
        handler(`Change${leads}`, (s, { me, term, to }) => term < me.term && s.apply(change, to, leads))(
          m,
          declared,
        );
      },
    ],
  ]),
  [
    "action Sweep has an effect",
    (m, { net, server }) =>
      m.receive(
        "Sweep",
        net,
        (s, { from, to, term }) => term < s.get(server, to).term && s.clear(net, from, to),
        { keep: true },
      ),
  ],
  [
    "action TwiceLate has an effect",
    (m, { net, server }) =>
      m.receive(
        "TwiceLate",
        net,
        (s, message) => message.term < s.get(server, message.to).term && s.discard(net, message),
      ),
  ],
  [
    "action Blind depends on a field that `forget` changes",
    changing("Blind", (me) => me.set("term", me.term + 2)),
  ],
  [
    "action DropUnreal only drops messages",
    handler("DropUnreal", (s, { me }) => me.leads && me.votes === 0 && s),
  ],
  [
    "the spec failed with them",
    handler(
      "Divide",
      (s, { me, term, to, server }) =>
        me.leads && term > me.term && s.set(server, to, Server({ term, data: 0 / me.votes })),
    ),
  ],
  [
    "Whole uses a whole record",
    (m, { nodes, server }) =>
      m.invariant("Whole", { i: nodes }, (s, { i }) => !s.get(server, i).equals(Server({ data: 9 }))),
  ],
  [
    "step property Falls reads more than",
    (m, { starts }) => m.stepProperty("Falls", (s, t) => t.left(starts) <= s.left(starts)),
  ],
  [
    "action Smuggle depends on a field that `forget` changes",
    both(
      declareWin,
      changing("Smuggle", ({ term, votes, data }) => Server({ term: term + 2, data: data * votes })),
    ),
  ],
  [
    "action Keep depends on a field that `forget` changes",
    both(
      declareWin,
      handler(
        "Keep",
        (s, { me, term, to, server }) => term > me.term && s.set(server, to, me.merge({ term, votes: 2 })),
      ),
    ),
    { forget: (me) => me.merge({ votes: 0, data: 0 }) },
  ],
  [
    "action Early depends on a field that `forget` changes",
    handler("Early", (s, { me, term, once }) => (term > me.term && me.votes > 0 ? s.spend(once) : s)),
  ],
  [
    "the spec failed with them: ",
    changing("Throw", (me) => (me.leads && me.votes === 0 ? JSON.parse("") : me)),
  ],
  [
    "action Drop only drops messages",
    both(dropStale, (m, { net, server }) => m.ignore(net, server, (_, { term }) => term > 9)),
  ],
  [
    "action Drop only drops",
    both(dropStale, (m, { nodes, net }) =>
      m.ignore(net, m.perNode("level", nodes, 0), (level) => level !== 0),
    ),
  ],
  [
    "action Unpaid only drops messages",
    handler("Unpaid", (s, { me, term, to, server, once }) =>
      term === me.term
        ? s.spend(once).spend(once).set(server, to, me.set("data", 1))
        : term > me.term && me.votes > 0 && s,
    ),
  ],
];
