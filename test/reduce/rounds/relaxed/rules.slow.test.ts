/** Each rule of the relaxed search accepts a correct protocol, and keeps the mistakes that only its steps show. */
import { Map, Set } from "immutable";
import { expect, test } from "vitest";
import { tracedIn } from "../../agreement.ts";
import type { Reduced } from "../../reduced.ts";
import { acting, hearing, holding, lease, type More, outcomeOf, type Variant } from "./lease.ts";

const SET: Variant = { kind: "set" };

const beating = acting(
  "Beat",
  ({ s, i, me, net, toOthers }) => me.role === "holder" && s.send(net, toOthers("Beat", i, me.epoch)),
);

const answering = (type: string, isEcho = false): More =>
  hearing("Ask", ({ s, i, me, net }, { from, epoch }) => {
    return epoch < me.epoch && s.send(net, { type, from: i, to: from, epoch: isEcho ? epoch : me.epoch });
  });

const numbering = acting("Take", ({ s, me, tokens, become }) => {
  return me.role === "holder" && me.data === 0 && become({ data: s.left(tokens) }).spend(tokens);
});

/** The second grant of an epoch starts the next one. */
const opening = (data: number): More =>
  hearing("Grant", ({ me, become }, { from, epoch }) => {
    if (epoch !== me.epoch || me.role !== "asking") return;
    if (me.grants.add(from).size < 3) return become({ grants: me.grants.add(from) });
    return become({ epoch: epoch + 1, role: "idle", data });
  });

const noData = holding((me) => me.data === 0);

const forPairs =
  (test: (one: { data: number; epoch: number }, other: { data: number; epoch: number }) => boolean): More =>
  (m, { nodes, server }) =>
    m.invariant(
      "Safe",
      { i: nodes, j: nodes },
      (s, { i, j }) => i === j || test(s.get(server, i), s.get(server, j)),
    );

const PASSING: [name: string, more: More[], added: string[], variant?: Variant][] = [
  ["a bag needs no rule", [], []],
  ["a set", [], ["lasting-messages"], SET],
  ["a sent-set", [], ["lasting-messages"], { kind: "sent-set" }],
  ["heartbeats on a bag", [beating], ["early-sends", "lasting-messages"]],
  [
    "retries with sendIfNew",
    [
      acting(
        "Retry",
        ({ s, i, me, net, toOthers }) =>
          me.role === "asking" && s.sendIfNew(net, toOthers("Ask", i, me.epoch)),
      ),
    ],
    ["lasting-messages"],
  ],
  ["an answer to a stale request", [answering("Refuse")], ["lasting-messages", "stale-answers"]],
  [
    "s.left gives unique ids",
    [numbering, forPairs((one, other) => one.data === 0 || one.data !== other.data)],
    ["any-amounts"],
  ],
  [
    "a delivery starts an epoch",
    [opening(0), noData],
    ["lasting-messages", "opening-deliveries"],
    { nodeCount: 3 },
  ],
  [
    "only a holder can resign",
    [
      acting(
        "Resign",
        ({ me, become }) => me.role === "holder" && become({ epoch: me.epoch + 1, role: "idle" }),
      ),
    ],
    ["jumps"],
  ],
  ["crashes and restarts", [(m, { nodes }) => m.faults(nodes, { crash: "any", restart: "any" })], []],
];

test.for(PASSING)("a pass adds only the behaviours that it needs: %s", ([, more, added, variant]) => {
  const found = outcomeOf(lease(more, variant));
  expect(found).toMatchObject({ violations: [], relaxed: { added } });
  expect((found as Reduced).properties.filter(({ verdict }) => verdict !== "holds")).toEqual([]);
});

const FAILING: [name: string, more: More[], failure: string, variant?: Variant][] = [
  ["a stale request is granted", [answering("Grant")], "OneHolder"],
  ["a stale request is granted for its own epoch", [answering("Grant", true)], "OneHolder", { nodeCount: 3 }],
  [
    "a stale answer is answered",
    [
      answering("Refuse"),
      hearing("Refuse", ({ s, i, me, net }, { from, epoch }) => {
        return epoch < me.epoch && s.send(net, { type: "Late", from: i, to: from, epoch: me.epoch });
      }),
      hearing("Late", ({ me, become }, { epoch }) => epoch === me.epoch && become({ data: 1 })),
      noData,
    ],
    "Safe",
  ],
  [
    "a heartbeat counts twice",
    [
      beating,
      hearing(
        "Beat",
        ({ me, become }, { epoch }) => epoch === me.epoch && become({ data: Math.min(2, me.data + 1) }),
      ),
      holding((me) => me.data < 2),
    ],
    "Safe",
  ],
  ["a delivery that starts an epoch needs forgotten grants", [opening(1), noData], "Safe", { nodeCount: 3 }],
  [
    "an outdated holder takes the later id",
    [
      acting("Take", ({ s, me, tokens, become }) => {
        return (
          me.role === "holder" &&
          me.data === 0 &&
          become({ data: s.left(tokens), scratch: me.epoch }).spend(tokens)
        );
      }),
      (m, { nodes, server }) =>
        m.invariant("Safe", { i: nodes, j: nodes }, (s, { i, j }) => {
          const [one, other] = [s.get(server, i), s.get(server, j)];
          return one.data !== 1 || other.data !== 2 || one.scratch >= other.scratch;
        }),
    ],
    "Safe",
    { nodeCount: 3 },
  ],
  [
    "a step needs an empty budget",
    [
      acting("Use", ({ s, tokens }) => s.spend(tokens)),
      acting(
        "Force",
        ({ s, me, tokens, become }) =>
          me.role === "asking" && s.left(tokens) === 0 && become({ role: "holder" }),
      ),
    ],
    "OneHolder",
    SET,
  ],
  [
    "a field of an earlier epoch is read two roles later",
    [
      acting("Mark", ({ me, become }) => me.role === "idle" && become({ scratch: 1 })),
      acting("Use", ({ me, become }) => me.role === "holder" && become({ data: me.scratch })),
      noData,
    ],
    "Safe",
  ],
  [
    "a delivery breaks a step property",
    [
      (m, { nodes, server }) =>
        m.stepProperty("Safe", { i: nodes }, (before, after, { i }) => {
          return before.get(server, i).role !== "asking" || after.get(server, i).role !== "holder";
        }),
    ],
    "Safe",
    SET,
  ],
  [
    "a handler throws",
    [
      hearing("Grant", () => {
        throw new Error("no grant is expected");
      }),
    ],
    "HearGrant",
    SET,
  ],
];

test.for(FAILING)("there is a real trace if %s", ([, more, failure, variant]) => {
  expect(outcomeOf(lease(more, variant))).toMatchObject({ violations: [{ property: failure }] });
});

/** A set delivers each grant once, so no holder gets a second one. */
const twiceGranted = hearing(
  "Grant",
  ({ me, become }, { epoch }) => epoch === me.epoch && me.role === "holder" && become({ data: 1 }),
);

test("a failure that only an added behaviour has gives no verdict", () => {
  expect(outcomeOf(lease([twiceGranted, noData], SET))).toMatch(
    /^Safe is neither proved nor refuted.* arrive repeatedly/,
  );
});

test("a goal that only an added behaviour reaches gives no verdict", () => {
  const goal: More = (m, { nodes, server }) =>
    m.reachable("Twice", { i: nodes }, (s, { i }) => s.get(server, i).data === 1);
  expect(outcomeOf(lease([twiceGranted, goal], SET))).toContain("the goal Twice may be unreachable");
  expect(outcomeOf(lease([goal], SET))).toMatchObject({ properties: [{}, { verdict: "unreached" }] });
});

test("--continue reports the real violation, and leaves a suspicion undecided", () => {
  const never: More = (m, { nodes, server }) =>
    m.invariant("NoHolder", { i: nodes }, (s, { i }) => s.get(server, i).role !== "holder");
  const found = outcomeOf(lease([twiceGranted, noData, never], SET), { keepGoing: true }) as Reduced;
  expect(tracedIn(found)).toEqual(["NoHolder"]);
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(["holds", "undecided", "violated"]);
});

test("a protocol that a heartbeat must not overtake passes without early sends", () => {
  const more = [
    acting("Store", ({ me, become }) => me.role === "holder" && become({ scratch: 1 })),
    acting(
      "Tell",
      ({ s, i, me, net, toOthers }) => me.scratch === 1 && s.send(net, toOthers("Stored", i, me.epoch)),
    ),
    hearing("Stored", ({ me, become }, { epoch }) => epoch === me.epoch && become({ data: 1 })),
  ];
  const safe: More = (m, { nodes, server }) =>
    m.invariant(
      "Safe",
      { i: nodes, j: nodes },
      (s, { i, j }) => i === j || s.get(server, i).data <= s.get(server, j).scratch,
    );
  expect(outcomeOf(lease([...more, safe], SET))).toMatchObject({
    violations: [],
    relaxed: { added: ["lasting-messages"] },
  });
});

test("the inferred declaration has the fields and histories with epochs, and forgets the leftover grants", () => {
  const winning: More = (m, declared) => {
    const wins = m.history("wins", Map<number, boolean>(), (all, epoch: number) => all.set(epoch, true));
    acting(
      "Win",
      ({ me, become }) => me.role === "holder" && become({ data: me.epoch }).record(wins, me.epoch),
    )(m, declared);
  };
  const { inferred } = (outcomeOf(lease([winning])) as Reduced).relaxed!;
  expect(inferred).toContain('fields: ["epoch", "data"]');
  expect(inferred).toContain("byRound: [wins]");
  expect(inferred).toContain("grants: server.initialOf(i).grants");
  expect(inferred).toContain('keepsRound: (me) => me.role === "holder"');
});

test("an action that throws for one amount of a budget leaves the properties undecided", () => {
  const asserting = acting("Take", ({ s, tokens, become }) => {
    if (s.left(tokens) === 0) throw new Error("no token is left");
    return become({ data: 1 }).spend(tokens);
  });
  const found = outcomeOf(lease([asserting, noData], SET), { keepGoing: true }) as Reduced;
  expect(tracedIn(found)).toContain("Take");
  expect(found.properties.map(({ verdict }) => verdict)).not.toContain("holds");
});

test.for(["current", "stale"])("the audit names an asymmetric handler of %s messages", (age) => {
  const picking = hearing("Ask", ({ s, i, me, net, nodes }, { from, epoch }) => {
    if (Math.sign(me.epoch - epoch) !== Number(age === "stale") || Set(nodes).last() !== i) return;
    return s.send(net, { type: "Refuse", from: i, to: from, epoch });
  });
  expect(outcomeOf(lease([picking], SET), { audit: "full" })).toContain("HearAsk is not symmetric");
});

const REFUSED: [name: string, more: More[], reason: RegExp, variant?: Variant][] = [
  [
    "a step happens only at the bound",
    [
      acting(
        "Last",
        ({ s, me, maxEpoch, become }) => !s.within(maxEpoch, me.epoch + 1) && become({ role: "holder" }),
      ),
    ],
    /Last.* has a step only when it reaches the bound epochs/,
  ],
  [
    "a step happens only if two amounts exceed the bound",
    [
      acting(
        "Last",
        ({ s, me, maxEpoch, become }) =>
          !s.within(maxEpoch, me.epoch + 2) &&
          !s.within(maxEpoch, me.epoch + 1) &&
          become({ role: "holder" }),
      ),
    ],
    /Last.* has a step only when it reaches the bound epochs/,
  ],
  [
    "replies go to clients",
    [
      (m, declared) => {
        const clients = m.scalarset("client", 1);
        const replies = m.network("replies", clients, { kind: "set", from: declared.nodes });
        acting(
          "Reply",
          ({ s, i, me }) =>
            me.role === "holder" &&
            s.send(
              replies,
              clients.map((to) => ({ from: i, to })),
            ),
        )(m, declared);
      },
    ],
    /replies .*is a further network/,
    SET,
  ],
  [
    "a stale message changes a node",
    [
      hearing(
        "Ask",
        ({ me, become }, { epoch }) => epoch === me.epoch - 1 && become({ peers: Set(), data: 1 }),
      ),
    ],
    /HearAsk .*has an effect/,
  ],
  [
    "a stale answer spends a budget",
    [hearing("Ask", ({ s, me, tokens }, { epoch }) => epoch < me.epoch && s.spend(tokens))],
    /HearAsk .*has an effect/,
  ],
  [
    "a stale answer has two epochs",
    [
      hearing("Ask", ({ s, i, me, net }, { from, epoch }) => {
        return epoch < me.epoch && s.send(net, { type: "Refuse", from: i, to: from, epoch, other: me.epoch });
      }),
    ],
    /HearAsk answers the stale message/,
  ],
  [
    "a role rotates with the epoch",
    [acting("Lead", ({ me, become }) => me.epoch % 2 === 0 && become({ data: 1 }))],
    /Lead .*uses the remainder of a round/,
  ],
  [
    "epochs have owners",
    [acting("Own", ({ me, become }) => become({ epoch: me.epoch + 2 }))],
    /Ballots with an owner/,
  ],
  ["the network is FIFO", [], /is a fifo network\. Declare it as a "sent-set"/, { kind: "fifo" }],
  [
    "there are several obstacles",
    [
      acting("Poll", ({ s, i, me, net, toOthers }) => s.send(net, toOthers("Poll", i, me.epoch + 1))),
      acting(
        "Peek",
        ({ s, nodes, server, become }) =>
          nodes.every((j) => s.get(server, j).data === 0) && become({ scratch: 1 }),
      ),
      (m, { nodes, net }) => m.invariant("Quiet", { i: nodes }, (s, { i }) => s.mailbox(net, i).size >= 0),
    ],
    /^of 3 obstacles(?=.*Poll)(?=.*Peek)(?=.*Quiet)/,
  ],
];

test.for(REFUSED)("there is no verdict if %s", ([, more, reason, variant]) => {
  expect(outcomeOf(lease(more, variant))).toMatch(reason);
});
