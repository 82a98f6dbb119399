/** What is said of variables that keep growing, when a limit ends a search. */
import { Map as ImmutableMap, List, Record } from "immutable";
import { describe, expect, test } from "vitest";
import type { Addressed, Model, ModelValue } from "../../../src/index.ts";
import { bundledText, explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<string>;

/** What is said of a model that is explored up to a depth. */
function growing(declare: (m: Model) => void, depthMax = 16): string {
  return explore(modelOf(declare), { depthMax }).growing;
}

const advice = ". If this growth is unbounded, the search never ends; add a budget, bound or constraint";

describe("a variable that grows with the depth is named, with its last values", () => {
  test("a number, also one that falls", () => {
    expect(
      growing((m) => {
        const clock = m.cell("clock", 0);
        const phase = m.cell("phase", 0);
        const debt = m.cell("debt", 0);
        m.action("Tick", {}, (s) =>
          s
            .update(clock, (n) => n + 1)
            .update(phase, (n) => (n + 1) % 5)
            .update(debt, (n) => n - 2),
        );
      }),
    ).toBe(`still growing: clock (12, 14, 16 after 12, 14, 16 steps), debt (24, 28, 32)${advice}`);
  });

  test("a field of a record, a list in it, a number in a collection", () => {
    const Server = Record({ role: "leader", term: 0 }, "Server");
    const Journal = Record({ log: List<string>() }, "Journal");
    expect(
      growing((m) => {
        const nodes = m.scalarset("node", 1);
        const server = m.perNode("server", nodes, Server());
        const journal = m.cell("journal", Journal());
        const next = m.cell("next", ImmutableMap<Node, number>());
        m.action("Step", { i: nodes }, (s, { i }) =>
          s
            .update(server, i, (it) => it.set("term", it.term + 1))
            .update(journal, (it) => it.set("log", it.log.push("entry")))
            .update(next, (map) => map.update(i, 0, (n) => n + 3)),
        );
      }),
    ).toBe(
      `still growing: server.term (12, 14, 16 after 12, 14, 16 steps), journal.log.size (12, 14, 16), next[] (36, 42, 48)${advice}`,
    );
  });

  test.each(["bag", "fifo"] as const)("messages that pile up in a network (%s)", (kind) => {
    expect(
      growing((m) => {
        const nodes = m.scalarset("node", 1);
        const net = m.network<Addressed>("net", nodes, { kind });
        m.action("Send", { i: nodes }, (s, { i }) => s.send(net, { from: i, to: i }));
      }),
    ).toBe(`still growing: messages in net (12, 14, 16 after 12, 14, 16 steps)${advice}`);
  });

  test("a number in messages that replace each other", () => {
    interface Count extends Addressed {
      readonly type: "Count";
      readonly n: number;
    }
    expect(
      growing((m) => {
        const nodes = m.scalarset("node", 2);
        const net = m.network<Count>("net", nodes, { kind: "set" });
        m.initial((s) => nodes.map((to) => s.send(net, { type: "Count", to, n: 0 })));
        m.receive("Next", net, "Count", (s, { to, n }) => s.send(net, { type: "Count", to, n: n + 1 }));
      }),
    ).toBe(`still growing: net[].n (12, 14, 16 after 12, 14, 16 steps)${advice}`);
  });

  test("at most three variables are named", () => {
    const text = growing((m) => {
      const cells = Array.from({ length: 5 }, (_, n) => m.cell(`cell${n}`, 0));
      m.action("Up", {}, (s) => cells.reduce((next, cell) => next.update(cell, (n) => n + 1), s));
    });
    expect(text.match(/cell\d/g)).toEqual(["cell0", "cell1", "cell2"]);
  });
});

describe("no growth is reported", () => {
  const ticking = (last: number) => (m: Model) => {
    const clock = m.cell("clock", 0);
    const other = m.cell("other", 0);
    m.action("Tick", {}, (s) => (s.get(clock) < last ? s.update(clock, (n) => n + 1) : undefined));
    m.action("Other", {}, (s) => s.update(other, (n) => (n + 1) % 40));
  };

  test("for a variable that a guard stops, before or after the limit", () => {
    expect(growing(ticking(14), 30)).toBe("");
    expect(growing(ticking(500), 30)).toBe("");
  });

  test("for a variable with a bound or a budget, however high", () => {
    const text = growing((m) => {
      const [top, steps] = [m.bound("top", 100_000), m.budget("steps", 100_000)];
      const [bounded, spending, free] = ["bounded", "spending", "free"].map((name) => m.cell(name, 0));
      m.action("Bounded", (s) => s.within(top, s.get(bounded) + 1) && s.update(bounded, (n) => n + 1));
      m.action("Spending", (s) => s.spend(steps).update(spending, (n) => n + 1));
      m.action("Free", (s) => s.update(free, (n) => n + 1));
    });
    expect(text).toBe(`still growing: free (12, 14, 16 after 12, 14, 16 steps)${advice}`);
  });

  test("for a variable that only follows one with a bound", () => {
    const text = growing((m) => {
      const top = m.bound("top", 100_000);
      const [epoch, version] = [m.cell("epoch", 0), m.cell("version", 0)];
      m.action("Claim", (s) => s.within(top, s.get(epoch) + 1) && s.update(epoch, (n) => n + 1));
      m.action("Follow", (s) => s.get(version) < s.get(epoch) && s.update(version, (n) => n + 1));
    });
    expect(text).toBe("");
  });

  test("where hardly anything was explored", () => {
    expect(growing(ticking(Infinity), 7)).toBe("");
    expect(growing(ticking(Infinity), 8)).not.toBe("");
  });

  test("for a complete search", () => {
    expect(explore(modelOf(ticking(20)), { deadlock: false }).growing).toBe("");
  });
});

test("the reported growth is in the message, and is the same for any number of workers", {
  tags: "costly",
}, async () => {
  const spec = await bundledText(`
    import { defineSpec } from "dscheck";
    export default defineSpec({
      name: "lease",
      parameters: {},
      model(m) {
        const nodes = m.scalarset("node", 3);
        const clock = m.cell("clock", 0);
        const lease = m.perNode("lease", nodes, 0);
        m.action("Tick", {}, (s) => s.update(clock, (now) => now + 1));
        m.action("Renew", { i: nodes }, (s, { i }) =>
          nodes.every((j) => s.get(lease, j) <= s.get(clock)) ? s.set(lease, i, s.get(clock) + 3) : undefined);
      },
    });`);
  try {
    const texts = await Promise.all(
      [1, 2, 4].map(async (workers) => (await spec.search({ workers, depthMax: 20 })).stopped),
    );
    // All steps but one are ticks, and that one renews a lease for three ticks more.
    const sentence = `still growing: clock (15, 18, 20 after 15, 18, 20 steps), lease (17, 20, 22)${advice}`;
    for (const stopped of texts) {
      expect(stopped).toMatchObject({ by: "depth", growing: sentence });
      expect(stopped!.message).toMatch(/^stopped at --max-depth 20: .*; no verdict\. still growing: clock/);
    }
  } finally {
    spec.dispose();
  }
});
