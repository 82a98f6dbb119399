/** The search of a bounded model with inferred rounds. test/nightly/reduce.test.ts has more random protocols. */
import { Record } from "immutable";
import { expect, test } from "vitest";
import { guessBoundedRounds } from "../../../../src/reduce/rounds/bounded/guess.ts";
import type { Model } from "../../../../src/spec/model/model.ts";
import { note, takeObservations } from "../../../../src/spec/notes.ts";
import { modelOf } from "../../../support/engine.ts";
import { ordinary } from "../../agreement.ts";
import { findingsOf } from "../../findings.ts";
import type { Reduced, ReducedOptions } from "../../reduced.ts";
import { expectInferredAgreement, inferring } from "./compare.ts";

/** The leader of each view pings the other node once. So only a repeated delivery makes `pings` 2. */
function declarePings(m: Model, first: number, pingsMax: number) {
  const nodes = m.orderedIds("node", 2);
  type Node = (typeof nodes.members)[number];
  const Server = Record({ pings: 0, view: first, isOdd: false }, `Server${first}`);
  const server = m.perNode("server", nodes, Server());
  const net = m.network<{ type: "Ping"; from: Node; to: Node; view: number }>("net", nodes, { kind: "bag" });
  const maxView = m.bound("maxView", first + 2);
  m.action("Lead", { i: nodes, j: nodes }, (s, { i, j }) => {
    const view = s.get(server, i).view + 1;
    if (i === j || nodes.members[view % 2] !== i || !s.within(maxView, view)) return false;
    return s.set(server, i, Server({ view })).send(net, { type: "Ping", from: i, to: j, view });
  });
  m.receive("OnPing", net, "Ping", (s, { to, view }) => {
    const me = s.get(server, to);
    return view < me.view
      ? s
      : s.set(server, to, Server({ view, pings: view > me.view ? 1 : Math.min(pingsMax, me.pings + 1) }));
  });
  m.invariant("Bounded", { i: nodes }, (s, { i }) => s.get(server, i).view <= first + 2);
  return { m, nodes, server, net, Server };
}

type More = (declared: ReturnType<typeof declarePings>) => unknown;

const pings = (more: More, first = 0, pingsMax = 2): Model =>
  modelOf((m) => void more(declarePings(m, first, pingsMax)));

/** Expects the verdicts, traces, coverage and bounds of the ordinary search. */
function agreed(more: More, options: ReducedOptions = {}, first = 0): Reduced {
  const found = inferring(pings(more, first), { keepGoing: true, ...options });
  if (typeof found === "string") throw new Error(found);
  expect(findingsOf(found)).toEqual(findingsOf(ordinary(pings(more, first))));
  return found;
}

test.each([0, 998])("two views after view %i reveal the rounds, and the fields to forget", (first) => {
  expect(agreed(() => {}, {}, first).relaxed?.inferred).toMatch(
    /me\.view.*x\.view.*pings: server.initialOf/s,
  );
});

test("a field that a property reads is kept, and its violation gets a trace", () => {
  const { relaxed, violations } = agreed(({ m, nodes, server }) =>
    m.invariant("Unpinged", { i: nodes }, (s, { i }) => s.get(server, i).pings + s.get(server, i).view < 3),
  );
  expect(violations).toHaveLength(1);
  expect(relaxed!.inferred).not.toContain("pings");
});

test("a budget counts as reached if an action reads it, and can never pay", () => {
  const { relaxed } = agreed(({ m }) => {
    const none = m.budget("none", 0);
    m.action("Pay", {}, (s) => s.left(none) === 0 && s.spend(none));
  });
  expect(relaxed!.added).toContain("any-amounts");
});

test("a budget is not reached if each step tests it before spending", () => {
  const { relaxed } = agreed(({ m }) => {
    const coins = m.budget("coins", 2);
    m.action("Pay", {}, (s) => s.left(coins) > 0 && s.spend(coins));
  });
  expect(relaxed!.added).toContain("any-amounts");
});

test("a field is kept if only the trials show that a later round needs it", () => {
  const { relaxed } = agreed(({ m, nodes, server }) => {
    m.action("Skip", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.view === 1 && s.set(server, i, me.merge({ view: 2, pings: 0, isOdd: me.pings === 2 }));
    });
  });
  expect(relaxed!.inferred).not.toContain("pings");
});

test("an action that overwrites a record without reading it changes no other node", () => {
  const { relaxed } = agreed(({ m, nodes, server, Server }) => {
    m.action("Overwrite", {}, (s) => s.set(server, nodes.members[0], Server({ view: 2, isOdd: true })));
    m.invariant("Even", (s) => !s.get(server, nodes.members[1]).isOdd);
  });
  expect(relaxed).toBeDefined();
});

const once: More = ({ m, nodes, server }) =>
  m.invariant("Once", { i: nodes }, (s, { i }) => s.get(server, i).pings < 2);

const UNREAL: readonly [string, RegExp, More][] = [
  ["a violation", /Once is neither proved nor refuted/, once],
  [
    "a second violation",
    /left a property undecided/,
    (declared) => {
      const { m, nodes, server } = declared;
      once(declared);
      m.invariant("Early", { i: nodes }, (s, { i }) => s.get(server, i).view < 2);
    },
  ],
  [
    "a goal",
    /the goal Twice/,
    ({ m, nodes, server }) => m.reachable("Twice", { i: nodes }, (s, { i }) => s.get(server, i).pings === 2),
  ],
  [
    "an action",
    /took the action Twice/,
    ({ m, nodes, server }) =>
      m.action("Twice", { i: nodes }, (s, { i }) => s.get(server, i).pings === 2 && s),
  ],
  [
    "a bound",
    /reached the limit of few/,
    ({ m, nodes, server }) => {
      const few = m.bound("few", 1);
      m.action("Test", { i: nodes }, (s, { i }) => s.within(few, s.get(server, i).pings) && s);
    },
  ],
  [
    "a note",
    /made the note spec:twice/,
    ({ m, nodes, server }) =>
      m.action("Test", { i: nodes }, (s, { i }) => {
        if (s.get(server, i).pings === 2) note("spec", "twice", "A ping arrived twice");
        return s;
      }),
  ],
  [
    "an error",
    /Test is neither proved nor refuted/,
    ({ m, nodes, server }) =>
      m.action("Test", { i: nodes }, (s, { i }) => {
        if (s.get(server, i).pings === 2) throw new Error("twice");
        return s;
      }),
  ],
  [
    "an endless history",
    /may grow forever/,
    ({ m, net, server }) => {
      const count = m.history("count", 0, (old, added: number) => old + added);
      m.receive(
        "Count",
        net,
        "Ping",
        (s, { to, view }) =>
          s.get(server, to).view === view && s.get(server, to).pings === 2 && s.record(count, 1),
      );
    },
  ],
];

test.each(UNREAL)(
  "the search without rounds decides if only a repeated delivery gives %s",
  (_, because, more) => {
    expect(agreed(more).roundsOff).toMatch(because);
    expect(JSON.stringify(takeObservations())).not.toContain("twice");
  },
);

test.each([
  [{ statesMax: 2 }, /reached 2 sets/],
  [{ endsAt: 0 }, /half of the time that was left/],
])("the search without rounds gets its turn at the limit %j", (limit, because) => {
  expect(
    (
      inferring(
        pings(() => {}),
        limit,
      ) as Reduced
    ).roundsOff,
  ).toMatch(because);
});

test("no rounds are guessed if a handler counts its messages, in its record or in a history", () => {
  expect(guessBoundedRounds(pings(() => {}, 0, Infinity))).toBeNull();
  const recording: More = ({ m, net }) => {
    const count = m.history("count", 0, (old, added: number) => old + added);
    m.receive("Count", net, "Ping", (s) => s.record(count, 1));
  };
  expect(guessBoundedRounds(pings(recording))).toBeNull();
});

test("random protocols that compute with their rounds agree with the ordinary search", {
  tags: "costly",
}, () => {
  expectInferredAgreement([1, 6, 7]);
});
