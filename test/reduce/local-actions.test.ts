/** Actions that change only one node, and budgets that nothing reads. */
import { describe, expect, test } from "vitest";
import type { Model } from "../../src/spec/model/model.ts";
import { modelOf } from "../support/engine.ts";
import { agreed, ordinary, tracedIn } from "./agreement.ts";
import { reduced, searched } from "./reduced.ts";
import { terms } from "./terms.ts";

function declareLamps(m: Model) {
  const nodes = m.scalarset("node", 3);
  const lamp = m.perNode("lamp", nodes, 0 as number);
  const power = m.cell<boolean>("power", false);
  const coins = m.budget("coins", 4);
  return { nodes, lamp, power, coins, light: m.change(lamp, (_, level: number) => level) };
}

type More = (m: Model, declared: ReturnType<typeof declareLamps>) => unknown;

const lamps = (...all: More[]): Model =>
  modelOf((m) => {
    const declared = declareLamps(m);
    for (const more of all) more(m, declared);
  });

const flip: More = (m, { nodes, lamp }) =>
  m.action("Flip", { i: nodes }, (s, { i }) => s.update(lamp, i, (level) => 1 - level));

describe("an action of one node", () => {
  const setCounts: [string, number, More][] = [
    ["reads and writes its node", 1, flip],
    [
      "only writes",
      1,
      (m, { nodes, light }) => m.action("Light", { i: nodes }, (s, { i }) => s.apply(light, i, 1)),
    ],
    [
      "reads a cell first",
      2,
      (m, { nodes, lamp, power }) => {
        m.action("Plug", (s) => s.set(power, true));
        m.action("Flip", { i: nodes }, (s, { i }) => s.get(power) && s.update(lamp, i, (level) => 1 - level));
      },
    ],
    [
      "has outcomes for different nodes",
      4,
      (m, { nodes, light }) => m.action("Light", (s) => nodes.map((i) => s.apply(light, i, 1))),
    ],
    [
      "reads other nodes",
      3,
      (m, { nodes, lamp }) =>
        m.action(
          "Light",
          { i: nodes },
          (s, { i }) => nodes.count((j) => s.get(lamp, j) === 1) < 2 && s.set(lamp, i, 1),
        ),
    ],
    ["changes all nodes", 2, (m, { nodes, light }) => m.action("All", (s) => s.applyEach(light, nodes, 1))],
    [
      "changes only a cell",
      2,
      (m, { nodes, lamp, power }) =>
        m.action("Plug", { i: nodes }, (s, { i }) => s.get(lamp, i) === 0 && s.set(power, true)),
    ],
  ];
  test.for(setCounts)("that %s gives %i sets", ([, count, more]) => {
    expect(agreed(lamps(more), { audit: true }).distinct).toBe(count);
  });

  test("has traces for invariants, step properties and errors", () => {
    const model = lamps(flip, (m, { nodes, lamp }) => {
      m.invariant("Dim", (s) => nodes.some((i) => s.get(lamp, i) === 0));
      m.stepProperty("StaysOn", { i: nodes }, (s, t, { i }) => s.get(lamp, i) <= t.get(lamp, i));
      m.action("Burn", { i: nodes }, (s, { i }) => {
        if (s.get(lamp, i) === 1) throw new Error("too hot");
      });
    });
    expect(tracedIn(agreed(model))).toEqual(["Burn", "Dim", "StaysOn"]);
  });

  test("becomes global if it never ends, and the violation is found", () => {
    const model = lamps((m, { nodes, lamp }) => {
      m.action("Raise", { i: nodes }, (s, { i }) => s.update(lamp, i, (level) => level + 1));
      m.invariant("Low", { i: nodes }, (s, { i }) => s.get(lamp, i) < 2);
    });
    expect(tracedIn(searched(model, { audit: false }))).toEqual(["Low"]);
  });

  test("may open a round", () => {
    const model = terms((m, { nodes, server }) => {
      m.action("Skip", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return me.term === 0 && s.set(server, i, me.merge({ term: 5, votes: 0 }));
      });
      m.invariant("Low", (s) => nodes.some((i) => s.get(server, i).term !== 5));
      m.invariant(
        "Near",
        (s) =>
          !(nodes.some((i) => s.get(server, i).term === 5) && nodes.some((i) => s.get(server, i).term === 2)),
      );
    });
    const found = agreed(model);
    expect([found.hasRounds, tracedIn(found)]).toEqual([true, ["Low", "Near"]]);
  });

  test("is taken on a real record that equals an earlier forgotten one", () => {
    const model = terms((m, { nodes, server }) => {
      const counts = m.budget("counts", 5);
      m.action(
        "Skip",
        { i: nodes },
        (s, { i }) => s.get(server, i).term === 0 && s.update(server, i, (me) => me.set("term", 5)),
      );
      m.action("Count", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return (
          me.term === 1 && me.votes > 0 && s.spend(counts).set(server, i, me.set("votes", (me.votes + 1) % 6))
        );
      });
      m.action("Doubt", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return me.leads && me.votes === 0 && s.set(server, i, me.set("data", 9));
      });
      m.invariant(
        "Sure",
        { i: nodes },
        (s, { i }) => s.get(server, i).data !== 9 || nodes.every((j) => s.get(server, j).term > 0),
      );
    });
    expect(searched(model)).toMatchObject({ hasRounds: true, violations: [{ property: "Sure" }] });
  });

  test("is not taken on a forgotten record", () => {
    const model = terms((m, { nodes, server }) => {
      m.action("Doubt", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return me.leads && me.votes === 0 && s.set(server, i, me.set("data", 9));
      });
      m.reachable("Doubted", (s) => nodes.some((i) => s.get(server, i).data === 9));
    });
    expect(agreed(model)).toMatchObject({ hasRounds: true, properties: [{ verdict: "unreached" }] });
  });
});

test("a spec without m.receive keeps the check of its temporal properties", () => {
  const model = lamps(flip, (m, { power }) => {
    m.invariant("Off", (s) => !s.get(power));
    m.fair("weak", ["Flip"]);
    m.eventually("On", (s) => s.get(power));
  });
  expect(reduced(model)).toContain("only the ordinary search checks the temporal property On");
});

test("the audit refuses applyEach on nodes that are chosen by their order", () => {
  function* first<T>(all: Iterable<T>): Iterable<T> {
    yield [...all][0];
  }
  const model = lamps((m, { nodes, light }) =>
    m.action("First", (s) => s.applyEach(light, first(nodes.toSet()), 1)),
  );
  expect(() => ordinary(model, { audit: true })).toThrow(/First/);
});

describe("a budget", () => {
  const toggle: More = (m, { power, coins }) =>
    m.action("Toggle", (s) => s.spend(coins).update(power, (isOn) => !isOn));

  test("is subsumed, and is no bound if the larger amounts never run out", () => {
    expect(searched(lamps(toggle))).toMatchObject({ distinct: 2, bounds: [{ hit: false }] });
  });

  test("stays subsumed if a step property fails", () => {
    const model = lamps(toggle, (m, { power }) =>
      m.stepProperty("StaysOn", (s, t) => !s.get(power) || t.get(power)),
    );
    expect(searched(model, { keepGoing: true })).toMatchObject({
      distinct: 2,
      violations: [{ property: "StaysOn" }],
    });
  });

  test.for(["coins", "tokens"])("is not subsumed by an earlier state with fewer %s", (scarce) => {
    const model = lamps((m, { coins }) => {
      const tokens = m.budget("tokens", 4);
      const [needed, other] = scarce === "coins" ? [coins, tokens] : [tokens, coins];
      const floor = m.cell<number>("floor", 0);
      m.action("Lift", (s) => s.get(floor) === 0 && s.spend(needed).set(floor, 2));
      m.action("Climb", (s) => s.get(floor) < 2 && s.spend(other).update(floor, (at) => at + 1));
      m.action("Roof", (s) => s.get(floor) === 2 && s.spend(needed, 4).set(floor, 3));
      m.invariant("Inside", (s) => s.get(floor) < 3);
    });
    expect(tracedIn(searched(model))).toEqual(["Inside"]);
  });

  const readers: [string, More][] = [
    ["an invariant", (m, { coins }) => m.invariant("Rich", (s) => s.left(coins) > 0)],
    ["a goal", (m, { coins }) => m.reachable("Poor", (s) => s.left(coins) === 0)],
    ["a constraint", (m, { coins }) => m.constraint("Rich", (s) => s.left(coins) > 0)],
    [
      "a step property, only after a change",
      (m, { coins, power }) =>
        m.stepProperty("Rich", (s, t) => s.get(power) === t.get(power) || t.left(coins) > 0),
    ],
    [
      "an action",
      (m, { nodes, coins, light }) =>
        m.action("Warn", { i: nodes }, (s, { i }) => s.left(coins) === 0 && s.apply(light, i, 1)),
    ],
  ];
  test.for(readers)("is compared exactly if it is read by %s", ([, reader]) => {
    const model = lamps(toggle, reader);
    expect(searched(model, { keepGoing: true }).distinct).toBeGreaterThanOrEqual(4);
    agreed(model);
  });
});
