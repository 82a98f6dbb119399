/** The search with few delays: its counts, the bugs that each deviation finds, and that its paths are real. */
import { expect, test } from "vitest";
import paxos from "../../../examples/paper/paxos.ts";
import raft from "../../../examples/paper/raft.ts";
import type { Model } from "../../../src/index.ts";
import { NETWORK_KINDS, type NetworkKind } from "../../../src/spec/networks.ts";
import { type DelayRules, DelaySearch } from "../../../src/walks/delays/delay-search.ts";
import { guideOf, statesOf } from "../../../src/walks/guide.ts";
import { ModelSystem } from "../../../src/walks/model-system.ts";
import { modelOf, reusedMemory } from "../../support/engine.ts";

const PLAIN = { hasCuts: false, hasLateArrivals: false } as const;
const BY_SIZE = { ...PLAIN, isExact: true } as const;

function systemOf(model: Model, signsParts = true, which = 0) {
  const options = { properties: null, deadlock: false, known: [], isOnlyWalked: true, signsParts };
  return new ModelSystem(model, reusedMemory(model, which), options);
}

/** Searches to the end, or to a failure. A failure must be repeated by a new engine without symmetry. */
function searched(model: Model, rules: DelayRules, depthMax = 200) {
  const system = systemOf(model);
  const search = new DelaySearch(system, rules, depthMax);
  while (!search.hasEnded) {
    const path = search.advance();
    if (path === null) continue;
    const other = systemOf(model, false, 1);
    expect(statesOf(other, guideOf(system, path))).toHaveLength(path.steps.length + 1);
    return {
      search,
      failure: path.failure,
      actions: path.steps.map(({ choice }) => choice.instance.words[0]),
    };
  }
  return { search, failure: null, actions: [] };
}

// A separate program, which shares no code with the engine and renames states exactly, has given these counts.
test.each([
  ["Raft", raft, 449],
  ["Paxos", paxos, 196],
] as const)("the paper's %s has the known number of states", (_, spec, count) => {
  const { search, failure } = searched(spec.instantiate(spec.resolve({})), PLAIN);
  expect([failure, search.stateCount]).toEqual([null, count]);
});

/** The first node announces rising numbers. `isBad` says which numbers of the two others are a failure. */
function announcing(kind: NetworkKind, isBad: (second: number, third: number, sent: number) => boolean) {
  return modelOf((m) => {
    const nodes = m.orderedIds("node", 3);
    const [first, second, third] = nodes.members;
    const value = m.perNode("value", nodes, 0);
    const net = m.network<{ from: typeof first; to: typeof first; number: number }>("net", nodes, { kind });
    const rounds = m.bound("rounds", 3);
    m.action("Announce", (s) => {
      const number = s.get(value, first) + 1;
      if (!s.within(rounds, number)) return;
      return s.set(value, first, number).send(
        net,
        [second, third].map((to) => ({ from: first, to, number })),
      );
    });
    m.receive("Hear", net, (s, { to, number }) => s.set(value, to, number));
    m.invariant("Fine", (s) => !isBad(s.get(value, second), s.get(value, third), s.get(value, first)));
  });
}

test.each(NETWORK_KINDS)("a property is checked between the deliveries of one macrostep, on a %s", (kind) => {
  const { failure, actions } = searched(
    announcing(kind, (second, third) => second === 2 && third === 1),
    PLAIN,
  );
  expect([failure, actions]).toEqual(["Fine", ["Announce", "Hear", "Hear", "Announce", "Hear"]]);
});

test.each(NETWORK_KINDS)("only a cut lets one node fall behind, on a %s", (kind) => {
  const model = announcing(kind, (second, third) => second === 2 && third === 0);
  expect(searched(model, PLAIN).failure).toBeNull();
  expect(searched(model, { ...PLAIN, hasCuts: true }).failure).toBe("Fine");
});

test("a broadcast reaches its receivers in one order", () => {
  const model = announcing("bag", (second, third) => third > second);
  expect(searched(model, PLAIN).failure).toBeNull();
});

test.each([
  ["bag", "Fine"],
  ["fifo", null],
] as const)("on a %s, a message that is overtaken gives the failure %s", (kind, failure) => {
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 2);
    const [from, to] = nodes.members;
    const value = m.perNode("value", nodes, 0);
    const net = m.network<{ from: typeof from; to: typeof to; number: number }>("net", nodes, { kind });
    const rounds = m.budget("rounds", 2);
    m.action("Raise", (s) => s.spend(rounds).update(value, from, (old) => old + 1));
    m.action("Repeat", (s) => s.send(net, { from, to, number: s.get(value, from) }));
    m.receive("Hear", net, (s, { number }) => s.set(value, to, number));
    m.stepProperty("Fine", (before, after) => after.get(value, to) >= before.get(value, to));
  });
  expect(searched(model, PLAIN, 12).failure).toBeNull();
  expect(searched(model, { ...PLAIN, hasLateArrivals: true }, 12).failure).toBe(failure);
});

test("no path is longer than the limit on depth, and the search then claims no size", () => {
  const model = announcing("bag", (second) => second === 3);
  expect(searched(model, BY_SIZE, 8).actions).toHaveLength(8);
  const { search, failure } = searched(model, BY_SIZE, 7);
  expect([failure, search.eventsCovered]).toEqual([null, -1]);
});

test("a size counts as covered only after its last state", () => {
  const model = announcing("bag", (_, third) => third === 3);
  const search = new DelaySearch(systemOf(model), BY_SIZE, 200);
  const covered: number[] = [];
  while (search.advance() === null) covered.push(search.eventsCovered);
  expect(covered).toEqual([0, 1]);
});

test("an action that throws ends the path", () => {
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 2);
    const [from, to] = nodes.members;
    const net = m.network<{ from: typeof from; to: typeof to }>("net", nodes, { kind: "set" });
    m.action("Call", (s) => s.send(net, { from, to }));
    m.receive("Answer", net, () => {
      throw new Error("no answer");
    });
  });
  expect(searched(model, PLAIN).actions).toEqual(["Call", "Answer"]);
});

test("with symmetry, the many values of one variable stay apart", () => {
  const model = modelOf((m) => {
    m.perNode("idle", m.scalarset("node", 3), 0);
    const digits = m.cell("digits", 1);
    m.action("Append", { digit: [0, 1, 2, 3] }, (s, { digit }) =>
      s.get(digits) < 4 ** 7 ? s.set(digits, 4 * s.get(digits) + digit) : undefined,
    );
  });
  expect(searched(model, PLAIN).search.stateCount).toBe((4 ** 8 - 1) / 3);
});

/** A node counts its calls, which its peer ignores. The invariant reads the network from the call `readsFrom` on. */
function quietAfterCalls(readsFrom: number) {
  return modelOf((m) => {
    const nodes = m.orderedIds("node", 2);
    const [from, to] = nodes.members;
    const count = m.cell("count", 0);
    const net = m.network<{ from: typeof from; to: typeof to }>("net", nodes, { kind: "bag" });
    const calls = m.budget("calls", 2);
    m.action("Call", (s) =>
      s
        .spend(calls)
        .set(count, s.get(count) + 1)
        .send(net, { from, to }),
    );
    m.receive("Ignore", net, (s) => s);
    m.invariant("Fine", (s) => s.get(count) < readsFrom || s.mailbox(net, to).size > 0 || s.get(count) < 2);
  });
}

test("a message without effect is delivered if a property reads its network, or else no size is claimed", () => {
  expect(searched(quietAfterCalls(0), BY_SIZE).failure).toBe("Fine");
  expect(searched(quietAfterCalls(2), BY_SIZE).search.eventsCovered).toBe(-1);
});

/** The first node takes requests, and copies their number to another node at any time. It may also tick. */
function replicating(isBad: (own: number, second: number, third: number) => boolean = () => false) {
  return modelOf((m) => {
    const nodes = m.orderedIds("node", 3);
    const [first, second, third] = nodes.members;
    const value = m.perNode("value", nodes, 0);
    const net = m.network<{ from: typeof first; to: typeof first; number: number }>("net", nodes, {
      kind: "set",
    });
    const [requests, ticks] = [m.budget("requests", 2), m.budget("ticks", 1)];
    m.action(
      "Request",
      { i: nodes },
      (s, { i }) => i === first && s.spend(requests).update(value, i, (n) => n + 1),
    );
    m.action("Copy", { from: nodes, to: nodes }, (s, { from, to }) => {
      return from === first && to !== first && s.send(net, { from, to, number: s.get(value, from) });
    });
    m.action("Tick", (s) => s.spend(ticks));
    m.receive("Store", net, (s, { to, number }) => s.set(value, to, number));
    m.invariant("Good", (s) => !isBad(s.get(value, first), s.get(value, second), s.get(value, third)));
  });
}

const EAGER = { ...PLAIN, isEager: true } as const;

// After k requests, each other node has one of k + 1 numbers: 1 + 4 + 9 states, with and without the tick.
test.each<[string, DelayRules, number]>([
  ["all budgets", PLAIN, 28],
  ["an unspent budget", { ...PLAIN, unspent: ["ticks"] }, 14],
  ["eager macrosteps, which leave all nodes with one number", EAGER, 6],
  ["any audiences", { ...EAGER, audiences: "any" }, 28],
  ["audiences of two nodes", { ...EAGER, audiences: "pairs" }, 28],
  ["a preference for new values", { ...EAGER, audiences: "pairs", prefersNewValues: true }, 28],
])("a search with %s has the known number of states", (_, rules, count) => {
  expect(searched(replicating(), rules).search.stateCount).toBe(count);
});

test("only an audience lets an eager search leave one node behind", () => {
  const model = replicating((_, second, third) => second === 2 && third === 0);
  expect(searched(model, EAGER).failure).toBeNull();
  expect(searched(model, { ...EAGER, audiences: "pairs" }).failure).toBe("Good");
});
