/** `m.rounds`: each condition is tested, and a spec that breaks one gets the verdict of a search without rounds. */
import { List, Record } from "immutable";
import { expect, test } from "vitest";
import { assert } from "../../../src/index.ts";
import type { State } from "../../../src/spec/state/state.ts";
import { modelOf } from "../../support/engine.ts";
import { agreed, tracedIn } from "./agreement.ts";
import { compareRounds } from "./compare.ts";
import { searched } from "./reduced.ts";
import { type More, type Node, Server, type Terms, terms, type Variant } from "./terms.ts";

/** The receiver of a message, its record, and the message's term. */
type Delivery = Terms & { readonly to: Node; readonly me: Server; readonly term: number };

/** Adds a second handler for the messages. */
function handler(name: string, react: (s: State, delivery: Delivery) => State | false): More {
  return (m, declared) =>
    m.receive(name, declared.net, (s, { to, term }) =>
      react(s, { ...declared, to, term, me: s.get(declared.server, to) }),
    );
}

const BROKEN: [because: string, More, Variant?][] = [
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
  ["action Start reads down", (m, { nodes }) => m.faults(nodes, { crash: 1 })],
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
    (m, { net }) => m.receive("Purge", net, (s, { to, from }) => s.clear(net, to, from), { keep: true }),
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
        (s, { from, to, term }) => term < s.get(server, to).term && s.clear(net, to, from),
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
    (m, { nodes, server, once }) => {
      const leap = m.change(server, (me, by: number) => me.set("term", me.term + by));
      m.action("Blind", { i: nodes }, (s, { i }) => s.spend(once).apply(leap, i, 2));
    },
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
];

/** The nodes record their terms, `count` times in all. */
function recording(append: (old: number, term: number) => number, count = 2): More {
  return (m, { nodes, server }) => {
    const notes = m.budget("notes", count);
    const past = m.history("past", 0, append);
    m.action("Note", { i: nodes }, (s, { i }) => s.spend(notes).record(past, s.get(server, i).term));
  };
}

const KEPT: [string, More][] = [
  ["messages are lost or duplicated", (m, { nodes }) => m.faults(nodes, { loss: 1, duplication: 1 })],
  ["a step belongs to no node", (m, { once }) => m.action("Pay", (s) => s.spend(once))],
  ["the events commute", recording((old, term) => old + term)],
  ["no behaviour has two events that do not commute", recording((old, term) => 4 * old + term + 1, 1)],
  ["an early message may be dropped", handler("Drop", (s, { me, term }) => term > me.term && s)],
  [
    "a stale message could be dropped, but is ignored",
    (m, declared) => {
      handler("Drop", (s, { me, term }) => term < me.term && s)(m, declared);
      m.ignore(declared.net, declared.server, (me, { term }) => term < me.term);
    },
  ],
  [
    "steps within a round use a forgotten field",
    (m, declared) => {
      const { nodes, server } = declared;
      m.action(
        "Win",
        { i: nodes },
        (s, { i }) => s.get(server, i).votes === 1 && s.update(server, i, (me) => me.set("data", 1)),
      );
      handler(
        "Tie",
        (s, { me, term, to }) => term === me.term && me.votes > 0 && s.set(server, to, me.set("data", 2)),
      )(m, declared);
    },
  ],
  [
    "one write opens different rounds for the members of a set",
    (m, { nodes, server, once }) => {
      const leap = m.change(server, (me, by: number) => Server({ term: me.term + by, data: 1 }));
      m.action("Leap", { i: nodes }, (s, { i }) => s.spend(once).apply(leap, i, 2));
    },
  ],
  [
    "a handler is for a type that is never sent",
    (m, { net, server }) => m.receive("Other", net, "Other", (s, { to }) => s.set(server, to, Server())),
  ],
  [
    "properties read a budget, and the lasting fields of each node",
    (m, { nodes, server, starts }) => {
      m.invariant("Paid", (s) => nodes.every((i) => s.get(server, i).term + s.left(starts) <= 2));
      m.stepProperty("Rises", { i: nodes }, (s, t, { i }) => t.get(server, i).term >= s.get(server, i).term);
    },
  ],
];

test.for(KEPT)("rounds apply, and hide nothing, if %s", ([, more]) => {
  expect(compareRounds(() => terms(more), 2)).toBe(true);
});

test("a trace has the old messages and the forgotten fields", () => {
  const model = terms(
    (m, { nodes, server }) =>
      m.invariant("Fails", { i: nodes, j: nodes }, (s, { i, j }) => {
        const [low, high] = [i, j].map((one) => (s.get(server, one).leads ? s.get(server, one).term : 0));
        return low !== 1 || high !== 4;
      }),
    { startCount: 5 },
  );
  const found = searched(model, { audit: false });
  expect([tracedIn(found), found.hasRounds]).toEqual([["Fails"], true]);
});

test("--continue tests the rounds after a violation", () => {
  const model = terms((m, { starts }) => {
    m.invariant("Fails", (s) => s.left(starts) === 2);
    m.invariant("Holds", () => true);
  });
  expect(agreed(model).hasRounds).toBe(true);
});

test("a history that throws only for a late event fails the check", () => {
  const model = terms(recording((old, term) => (term < old ? JSON.parse("") : term)));
  expect(() => searched(model, { audit: false })).toThrow(/past/);
});

/** A spec whose records are of any type. Each node may enter round 1 or 2, and then sends itself a message. */
function entering<Me>(
  recordOf: (term: number, i: Node | null) => Me,
  clockOf: (first: Node) => {
    of(me: Me): number;
    ofMessage?(message: { to: Node; term: number }): number;
    forget?(me: Me): Me;
  },
  isFine: (me: Me) => boolean = () => true,
) {
  return modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const server = m.perNode<Node, Me>("server", nodes, recordOf(0, null));
    const net = m.network<{ to: Node; term: number }>("net", nodes, { kind: "bag" });
    const clock = clockOf(nodes.find(() => true)!);
    m.action(
      "Enter",
      { i: nodes, term: [1, 2] },
      (s, { i, term }) =>
        clock.of(s.get(server, i)) === 0 && s.set(server, i, recordOf(term, i)).send(net, { to: i, term }),
    );
    m.receive("Drop", net, (s) => s);
    m.rounds(server, net, { ofMessage: ({ term }) => term, ...clock });
    m.invariant("Fine", { i: nodes }, (s, { i }) => isFine(s.get(server, i)));
  });
}

test("rounds are off if the round of a record depends on a particular id", () => {
  const Owned = Record({ term: 0, owner: null as Node | null });
  const model = entering(
    (term, owner) => Owned({ term, owner }),
    (first) => ({ of: (me) => me.term + Number(me.owner === first) }),
  );
  expect(searched(model, { audit: false }).roundsOff).toBe("the function `of` is not symmetric");
});

test("rounds are off if `forget` changes a record's type, and a property reads the record", () => {
  const [Full, Blank] = [
    Record<{ [field: string]: number }>({ term: 0, votes: 0 }),
    Record<{ [field: string]: number }>({ term: 0, zero: 0 }),
  ];
  const model = entering(
    (term) => Full({ term }),
    () => ({ of: (me) => me.term, forget: ({ term }) => Blank({ term }) }),
    (me) => me.term < 3,
  );
  expect(searched(model, { audit: false }).roundsOff).toContain("`forget` changes");
});

test("rounds apply to numbers, without `forget`", () => {
  expect(
    agreed(
      entering(
        (term) => term,
        () => ({ of: (me) => me }),
      ),
    ).hasRounds,
  ).toBe(true);
});

test("a spec that meets the conditions has fewer sets with rounds", () => {
  const [ordered, unordered] = [{}, { roundsOff: true } as const].map((options) =>
    searched(
      terms(() => {}, { startCount: 4 }),
      options,
    ),
  );
  expect([ordered.hasRounds, ordered.roundsOff]).toEqual([true, undefined]);
  expect(ordered.distinct).toBeLessThan(unordered.distinct);
});

test.for(BROKEN)("rounds are off, because %s", ([because, more, variant]) => {
  const found = searched(terms(more, variant), { keepGoing: true, audit: false });
  expect(found.roundsOff).toContain(because);
  expect(found.hasRounds).toBeUndefined();
});

test("before the rounds are tested, a goal is not called reached", () => {
  const model = terms((m) => m.reachable("Always", () => true));
  expect(searched(model, { statesMax: 2 }).properties).toMatchObject([{ verdict: "undecided" }]);
});

test("a wrong declaration is refused", () => {
  const declare = (kind: "bag" | "fifo", options: object) => () =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const clock = { of: (me: number) => me, ofMessage: () => 0, ...options };
      m.rounds(m.perNode("term", nodes, 0), m.network("net", nodes, { kind }), clock);
    });
  expect(declare("fifo", {})).toThrow('must be a network of the kind "bag"');
  expect(declare("bag", { of: 1 })).toThrow('requires the functions "of" and "ofMessage"');
  expect(declare("bag", { forgets: () => 0 })).toThrow("has no option forgets");
});

test.for([false, true])(
  "an assertion that fails only on a forgotten record is no violation; --continue: %s",
  (keepGoing) => {
    const unreal = handler("Unreal", (s, { me }) => {
      assert(!me.leads || me.votes > 0, "a leader has a vote");
      return s;
    });
    const found = searched(terms(unreal), { keepGoing, audit: false });
    expect(found.roundsOff).toContain("Unreal");
    expect(found.violations).toEqual([]);
  },
);
