/** The cross-check: what it finds where the search, or the audit, would have missed it. */
import { afterEach, describe, expect, test, vi } from "vitest";
import { IgnoredMessages } from "../../../src/engine/ignore/ignored.ts";
import { KeySet } from "../../../src/engine/key-set.ts";
import { CapacityError } from "../../../src/engine/parts/capacity-error.ts";
import { StateValues } from "../../../src/engine/parts/state-values.ts";
import type { IdSet, Model, ModelValue, Network, PerNode } from "../../../src/spec/index.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;

/** Nodes count up to a limit, each by itself. */
function counting(options: { readonly nodes?: number; readonly limit?: number } = {}): Model {
  const { nodes: size = 3, limit = 2 } = options;
  return modelOf((m) => {
    const nodes = m.scalarset("node", size);
    const count = m.perNode("count", nodes, 0);
    m.action("Up", { i: nodes }, (s, { i }) =>
      s.get(count, i) < limit ? s.update(count, i, (n) => n + 1) : undefined,
    );
    m.final("Done", (s) => nodes.every((i) => s.get(count, i) === limit));
    m.invariant("Small", { i: nodes }, (s, { i }) => s.get(count, i) < 2);
  });
}

afterEach(() => {
  vi.restoreAllMocks();
});

describe("a search that says the same as the spec's functions", () => {
  test("has had its states looked at: all, if they are few", () => {
    const { distinct, crossChecked } = explore(counting(), { keepGoing: true });
    expect([distinct, crossChecked]).toEqual([10, 10]);
  });

  test("also if they would be many under other names, which the initial state does not allow", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 3);
      const rank = m.perNode("rank", nodes, 0);
      const clock = m.cell("clock", 0);
      const [, second, third] = nodes;
      m.initial((s) => s.set(rank, second!, 1).set(rank, third!, 2));
      m.action("Tick", (s) => s.update(clock, (n) => (n + 1) % 600));
    });
    expect(explore(model, {})).toMatchObject({ distinct: 600, crossChecked: 600 });
  });

  test("or a share of them, which is the same each time", () => {
    const [first, second] = [1, 2].map(() =>
      explore(counting({ nodes: 8, limit: 9 }), { properties: [], symmetry: true }),
    );
    expect(first!.distinct).toBe(24_310);
    expect(first!.crossChecked).toBeGreaterThan(100);
    expect(first!.crossChecked).toBeLessThan(3000);
    expect(second!.crossChecked).toBe(first!.crossChecked);
  });
});

test("a search that had room for its values ends well, though the cross-check has none for more", () => {
  const before = explore(counting(), { keepGoing: true });
  vi.spyOn(StateValues.prototype, "bytesAt").mockImplementation(() => {
    throw new CapacityError("values");
  });
  expect(explore(counting(), { keepGoing: true })).toEqual({ ...before, crossChecked: 0 });
});

describe("without the audit, it finds", () => {
  const found = (declare: (m: Model) => void) => () => explore(modelOf(declare), { audit: false });

  test("a function that breaks a tie by order, and says whose fault it is", () => {
    expect(
      found((m) => {
        const nodes = m.scalarset("node", 3);
        const votes = m.perNode("votes", nodes, 0);
        const old = m.cell<Node | null>("old", null);
        const leader = m.cell<Node | null>("leader", null);
        m.initial((s) => nodes.map((i) => s.set(old, i).set(votes, i, 1)));
        m.action("Vote", { i: nodes }, (s, { i }) =>
          s.get(leader) === null && s.get(votes, i) === 0 ? s.set(votes, i, 1) : undefined,
        );
        m.action("Elect", (s) => {
          let best: Node | null = null;
          nodes.every((i) => {
            if (best === null || s.get(votes, i) >= s.get(votes, best)) best = i;
            return true;
          });
          return s.get(leader) === null ? s.set(leader, best) : undefined;
        });
        m.final("End", (s) => s.get(leader) !== null);
      }),
    ).toThrow(/^action Elect is not symmetric/);
  });

  test("a function that singles out the first or the last of interchangeable nodes", () => {
    const search = (end: "first" | "last") =>
      found((m) => {
        const nodes = m.scalarset("node", 2);
        const on = m.perNode("on", nodes, false);
        const off = m.cell("off", false);
        m.action("SwitchOn", { i: nodes }, (s, { i }) =>
          s.get(off) || nodes.some((j) => s.get(on, j)) ? undefined : s.set(on, i, true),
        );
        m.action("SwitchOff", (s) => s.set(off, true).set(on, nodes.toSet()[end]()!, false));
        m.invariant("OffIsOff", (s) => !s.get(off) || nodes.every((i) => !s.get(on, i)));
        m.final("End", () => true);
      });
    // The representative hides the violation with one of the two, and shows it with the other.
    expect(() => {
      for (const end of ["first", "last"] as const) expect(search(end)().violations).not.toEqual([]);
    }).toThrow(/^action SwitchOff is not symmetric/);
  });

  test("a message that is said to be ignored and is not", () => {
    expect(
      found((m) => {
        const nodes = m.scalarset("node", 2);
        const term = m.perNode("term", nodes, 0);
        const asked = m.perNode("asked", nodes, false);
        const net = m.network<{ readonly type: "Ask"; readonly to: Node }>("net", nodes, { kind: "set" });
        m.ignore(net, term, (mine) => mine > 0);
        m.action("Advance", { i: nodes }, (s, { i }) =>
          s.get(term, i) === 0 ? s.set(term, i, 1) : undefined,
        );
        m.action("Ask", { to: nodes }, (s, { to }) => s.send(net, { type: "Ask", to }));
        m.receive("Hear", net, "Ask", (s, { to }) => s.set(asked, to, s.get(term, to) > 0));
      }),
    ).toThrow(/disagrees with the search: Hear\(.*\) leads to a state that the search did not find/);
  });
});

describe("without the audit, it finds that m.ignore takes away a message which matters", () => {
  interface Ask {
    readonly type: "Ask";
    readonly to: Node;
    readonly term: number;
  }

  /** Servers of old terms are asked; what an old request can do still is up to the caller. */
  const asked = (
    declare: (
      m: Model,
      given: { nodes: IdSet<Node>; term: PerNode<Node, number>; net: Network<Ask> },
    ) => void,
  ) =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const term = m.perNode("term", nodes, 0);
      const net = m.network<Ask>("net", nodes, { kind: "bag" });
      const asks = m.budget("asks", 1);
      m.ignore(net, term, (mine, ask) => ask.term < mine);
      m.action("Ask", { to: nodes }, (s, { to }) => s.spend(asks).send(net, { type: "Ask", to, term: 0 }));
      m.action("Advance", { i: nodes }, (s, { i }) => (s.get(term, i) === 0 ? s.set(term, i, 1) : undefined));
      declare(m, { nodes, term, net });
      m.final("End", () => true);
    });

  test("as another variable can change what a delivery does", () => {
    const model = asked((m, { nodes, term, net }) => {
      const strict = m.cell("strict", true);
      const served = m.perNode("served", nodes, 0);
      m.action("Relax", (s) => (s.get(strict) ? s.set(strict, false) : undefined));
      m.receive("Serve", net, "Ask", (s, ask) =>
        ask.term < s.get(term, ask.to) && !s.get(strict) ? s.update(served, ask.to, (n) => n + 1) : s,
      );
      m.invariant("NothingOldIsServed", { i: nodes }, (s, { i }) => s.get(served, i) === 0);
    });
    expect(() => explore(model, { audit: false })).toThrow(/disagrees with the search: Serve\(/);
  });

  test("as an action looks for it in the mailbox", () => {
    const model = asked((m, { nodes, term, net }) => {
      const alarmed = m.perNode("alarmed", nodes, false);
      m.receive("Drop", net, "Ask", (s) => s);
      m.action("LookForOld", { i: nodes }, (s, { i }) =>
        !s.get(alarmed, i) && s.mailbox(net, i).some((_, ask) => ask.term < s.get(term, i))
          ? s.set(alarmed, i, true)
          : undefined,
      );
      m.invariant("NoAlarm", { i: nodes }, (s, { i }) => !s.get(alarmed, i));
    });
    expect(() => explore(model, { audit: false })).toThrow(/disagrees with the search: LookForOld\(/);
  });
});

test("it finds a violation that the search missed because its cache gave a wrong answer", () => {
  expect(explore(counting()).violations).toMatchObject([{ property: "Small" }]);
  vi.spyOn(KeySet.prototype, "has").mockReturnValue(true);
  expect(explore(counting(), { crossCheck: false }).violations).toEqual([]);
  expect(() => explore(counting())).toThrow(
    /disagrees with the search: a state violates Small\(.*\), but the search did not report it/,
  );
});

test("it finds messages that the search dropped because its cache wrongly marked them as ignored", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const done = m.perNode("done", nodes, false);
    const net = m.network<{ readonly type: "Ask"; readonly to: Node }>("net", nodes, { kind: "set" });
    m.ignore(net, done, (isDone) => isDone);
    m.action("Ask", { to: nodes }, (s, { to }) => s.send(net, { type: "Ask", to }));
    m.receive("Answer", net, "Ask", (s, { to }) => s.set(done, to, true));
    m.invariant("NobodyIsDone", (s) => !nodes.some((i) => s.get(done, i)));
    m.final("End", () => true);
  });
  expect(explore(model).violations).toMatchObject([{ property: "NobodyIsDone" }]);
  // What is left of a link is remembered under a number that stands for an empty one as well.
  vi.spyOn(IgnoredMessages.prototype, "without").mockReturnValue(0);
  expect(explore(model, { crossCheck: false }).violations).toEqual([]);
  expect(() => explore(model)).toThrow(/disagrees with the search: /);
});
