/** The searches that test shortcuts, on tiny specs in this thread. */
import { expect, test } from "vitest";
import { smallModels } from "../../../src/check/shortcuts/small-models.ts";
import { testShortcuts } from "../../../src/check/shortcuts/test-shortcuts.ts";
import { defineSpec, faultBudget, integer, type Model } from "../../../src/index.ts";
import type { Spec } from "../../../src/spec/define-spec.ts";

type Values = Record<string, number | string>;
type Declare = (m: Model, p: { nodes: number; requests: number; resets: number }) => void;

const specOf = (declare: Declare, nodesMin = 1) =>
  defineSpec({
    name: "tiny",
    parameters: {
      nodes: integer({ default: 5, meaning: "nodes" }),
      requests: integer({ default: 2, meaning: "requests" }),
      resets: faultBudget({ default: 0, meaning: "resets" }),
    },
    assumptions: [{ holds: (p) => p.nodes >= nodesMin, meaning: "enough nodes" }],
    model(m, p) {
      m.faultBudget("resets", p.resets);
      declare(m, p);
    },
  }) as unknown as Spec;

/** Counts to 10. The shortcut skips the odd values. */
function counter(m: Model, holds: (count: number) => boolean): void {
  const count = m.cell("count", 0);
  const step = m.reduces("pairs", true) ? 2 : 1;
  m.action("Add", (s) => s.set(count, (s.get(count) + step) % 10));
  m.invariant("Good", (s) => holds(s.get(count)));
}

function tested(declare: Declare, values: Values = {}, memoryBytesMax = 2 ** 26) {
  const spec = specOf(declare);
  const settings = { properties: null, deadlock: false, symmetry: true, memoryBytesMax };
  const claim = { ...settings, checksTemporal: true, violations: [], unreached: [] };
  return testShortcuts(spec, { parameters: spec.resolve(values), claim, states: null, isAudited: true });
}

test.each<[Values, number, number[][]]>([
  [{ nodes: 2, requests: 1 }, 1, [[2, 1, 0]]],
  [
    { requests: 4, resets: "any" },
    1,
    [
      [3, 2, 0],
      [3, 4, 1],
    ],
  ],
  [
    { requests: 4 },
    5,
    [
      [5, 2, 0],
      [5, 4, 0],
    ],
  ],
])("the small models of %j, with at least %d nodes", (values, nodesMin, expected) => {
  const spec = specOf((m) => counter(m, () => true), nodesMin);
  const parameters = spec.resolve(values);
  const models = smallModels(spec, { parameters, model: spec.instantiate(parameters) });
  expect(models.map((one) => Object.values(one.parameters))).toEqual(expected);
});

test("a failure that needs the check's own budget is found", () => {
  const { hidden } = tested((m, p) => counter(m, (count) => p.requests < 3 || count !== 3), { requests: 3 });
  expect(hidden).toEqual([
    { shortcuts: ["pairs"], parameters: { nodes: 3 }, text: "a violation of Good", steps: 3 },
  ]);
});

test("after cheap tests, a failure that needs the check's own cluster is found", () => {
  const { hidden } = tested((m, p) => counter(m, (count) => p.nodes < 5 || count !== 3));
  expect(hidden).toEqual([{ shortcuts: ["pairs"], parameters: {}, text: "a violation of Good", steps: 3 }]);
});

test("a small model that fails in any case is replaced by the check's model", () => {
  expect(tested((m, p) => counter(m, () => p.nodes > 3))).toEqual({
    tests: [{ shortcut: "pairs", parameters: {}, states: 10, isComplete: true }],
    jointTests: [],
    untested: [],
    hidden: [],
  });
});

test("a spec that cannot do without its shortcut is not tested", () => {
  const { tests, untested } = tested((m) => {
    counter(m, () => true);
    if (!m.reduces("needed", true)) throw new Error("not modelled");
  });
  expect(tests.map(({ shortcut }) => shortcut)).toEqual(["pairs", "pairs"]);
  expect(untested).toEqual([{ shortcut: "needed", because: expect.stringContaining("not modelled") }]);
});

test("m.ignore cannot hide a message that only the test sends", () => {
  const { hidden } = tested((m) => {
    const nodes = m.scalarset("node", 1);
    const isBroken = m.perNode("isBroken", nodes, false);
    const net = m.network("net", nodes, { kind: "set" });
    const omits = m.reduces("refusals", true);
    m.action("Refuse", { i: nodes }, (s, { i }) => !omits && s.send(net, { to: i }));
    m.receive("Handle", net, (s) => nodes.reduce((next, i) => next.set(isBroken, i, true), s));
    m.ignore(net, isBroken, () => true);
    m.invariant("Whole", { i: nodes }, (s, { i }) => !s.get(isBroken, i));
  });
  expect(hidden).toMatchObject([{ shortcuts: ["refusals"], text: "a violation of Whole", steps: 2 }]);
});

test("a temporal property that only the shortcut decides is named", () => {
  const { untested } = tested((m) => {
    const at = m.cell<string>("at", "start");
    const retries = m.budget("retries", 2);
    m.action("Finish", (s) => s.get(at) === "start" && s.set(at, "done"));
    if (!m.reduces("no detour", true)) m.action("Detour", (s) => s.get(at) === "start" && s.set(at, "lost"));
    m.action("Retry", (s) => s.get(at) === "lost" && s.spend(retries));
    m.fair("weak", ["Finish", "Retry"]);
    m.eventually("Done", (s) => s.get(at) === "done");
  });
  expect(untested).toEqual([
    { shortcut: "no detour", because: "without it, the bounds leave Done undecided" },
  ]);
});

test("a search that runs out of memory is no test", () => {
  const { tests, untested } = tested(
    (m) => {
      const text = m.cell<string>("text", "");
      const isShort = m.reduces("short", true);
      m.action("Grow", (s) => !isShort && s.set(text, s.get(text) + "x".repeat(1000)));
      m.invariant("Plain", (s) => !s.get(text).startsWith("y"));
    },
    { nodes: 3 },
    2 ** 24,
  );
  expect(tests).toEqual([]);
  expect(untested).toEqual([{ shortcut: "short", because: "the test ran out of memory" }]);
});

/** Counts to 100, and fails at `badAt` unless one of the shortcuts in `hiding` is on. */
function hiddenBy(m: Model, hiding: readonly string[], badAt: number): void {
  const on = ["a", "b", "c", "d"].filter((name) => m.reduces(name, true));
  const count = m.cell("count", 0);
  m.action("Add", (s) => s.get(count) < 100 && s.set(count, s.get(count) + 1));
  m.invariant("Good", (s) => s.get(count) !== badAt || hiding.some((name) => on.includes(name)));
}

test.each([[["b", "d"]], [["a", "b", "c"]]])(
  "only the shortcuts %j that hide a failure are blamed",
  (shortcuts) => {
    expect(tested((m) => hiddenBy(m, shortcuts, 4)).hidden).toMatchObject([{ shortcuts, steps: 4 }]);
  },
);

test("pairs find a failure that is too deep for the search without all shortcuts", () => {
  const { hidden, jointTests } = tested(
    (m) => {
      hiddenBy(m, ["a", "b"], 90);
      if (m.reduces("no noise", true)) return;
      for (let at = 0; at < 60; at++) {
        const bit = m.cell<boolean>(`bit${at}`, false);
        m.action(`Set${at}`, (s) => s.set(bit, true));
      }
    },
    { nodes: 3 },
  );
  expect(jointTests).toMatchObject([{ shortcuts: ["a", "b", "c", "d", "no noise"], isComplete: false }]);
  expect(hidden).toMatchObject([{ shortcuts: ["a", "b"], steps: 90 }]);
});

test("a complete search without all shortcuts needs no pairs", () => {
  expect(tested((m) => hiddenBy(m, [], -1), { nodes: 3 }).jointTests).toEqual([
    { shortcuts: ["a", "b", "c", "d"], parameters: {}, states: 101, isComplete: true },
  ]);
});

test("a shortcut that replaces another is switched off too", () => {
  const { hidden } = tested((m) => {
    const skips = m.reduces("outer", true) || m.reduces("inner", true);
    const count = m.cell("count", 0);
    m.action("Set", (s) => s.set(count, skips ? 2 : 1));
    m.invariant("Even", (s) => s.get(count) !== 1);
  });
  expect(hidden).toMatchObject([{ shortcuts: ["outer", "inner"] }]);
});

test("shortcuts that cannot be off together are named, and the other pairs are tested", {
  tags: "costly",
}, () => {
  const declare = (badAt: number) => (m: Model) => {
    hiddenBy(m, ["c", "d"], badAt);
    if (!m.reduces("a", true) && !m.reduces("b", true)) throw new Error("not modelled");
  };
  expect(tested(declare(-1)).untested).toMatchObject([
    { group: ["a", "b", "c", "d"], because: expect.stringMatching(/^without them, .*not modelled/) },
  ]);
  expect(tested(declare(4)).hidden).toMatchObject([{ shortcuts: ["c", "d"] }]);
});
