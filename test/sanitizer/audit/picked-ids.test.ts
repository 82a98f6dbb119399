/**
 * One of several interchangeable ids that a spec picks by its place in an order. Each spec here is small, has a violation that
 * only a search of all names finds, and held once: what one name does was remembered for the others.
 */

import { Map as ImmutableMap } from "immutable";
import { describe, expect, test } from "vitest";
import { type Model, type ModelValue, value } from "../../../src/index.ts";
import type { TestOptions } from "../../support/engine.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;

function verdict(declare: (m: Model) => void, options: TestOptions = {}): string {
  try {
    return (
      explore(modelOf(declare), options)
        .violations.map(({ property }) => property)
        .join() || "holds"
    );
  } catch (error) {
    return /is not symmetric: it treats \w+ and \w+ differently/.exec(String(error))?.[0] ?? String(error);
  }
}

const ASYMMETRIC = /is not symmetric/;

/** Two of three log entries at one node. */
function log(
  declare: (m: Model, main: Node, length: (s: never, i: Node) => number) => void,
): (m: Model) => void {
  return (m) => {
    const nodes = m.scalarset("node", 2);
    const entries = m.perNode("entries", nodes, 0);
    const all = m.cell("all", 0);
    m.action("Append", { i: nodes }, (s, { i }) =>
      s.get(all) < 2 ? s.update(entries, i, (n) => n + 1).update(all, (n) => n + 1) : undefined,
    );
    m.fair("weak", "Append");
    m.final("End", () => true);
    declare(m, nodes.toSet().first()!, (s, i) =>
      (s as { get: (...of: unknown[]) => number }).get(entries, i),
    );
  };
}

describe("a property that singles out one id, and reads nothing for the others", () => {
  test.each<[string, (m: Model, main: Node, length: (s: never, i: Node) => number) => void]>([
    [
      "invariant",
      (m, main, length) => {
        const nodes = m.idSets[0]!;
        m.invariant(
          "MainHasFew",
          { i: nodes },
          (s, { i }) => i !== main || length(s as never, i as Node) < 2,
        );
      },
    ],
    [
      "step property",
      (m, main, length) => {
        const nodes = m.idSets[0]!;
        m.stepProperty(
          "MainHasFew",
          { i: nodes },
          (_, s, { i }) => i !== main || length(s as never, i as Node) < 2,
        );
      },
    ],
    [
      "temporal property",
      (m, main, length) => {
        const nodes = m.idSets[0]!;
        m.eventuallyAlways(
          "MainHasFew",
          { i: nodes },
          (s, { i }) => i !== main || length(s as never, i as Node) < 2,
        );
      },
    ],
  ])("%s", (_, declare) => {
    expect(verdict(log(declare))).toMatch(ASYMMETRIC);
    expect(verdict(log(declare), { symmetry: false })).toBe("MainHasFew");
  });
});

describe("an action that singles out one id", () => {
  const service =
    (size: number, isMain: (nodes: readonly Node[], rank: ImmutableMap<Node, number>, i: Node) => boolean) =>
    (m: Model) => {
      const nodes = m.scalarset("node", size);
      const rank = nodes.reduce((all, i) => all.set(i, all.size), ImmutableMap<Node, number>());
      const order = [...nodes.toSet()];
      const isReady = m.perNode("isReady", nodes, false);
      const opened = m.cell("opened", "no");
      m.action("GetReady", { i: nodes }, (s, { i }) =>
        s.get(isReady, i) ? undefined : s.set(isReady, i, true),
      );
      m.action("Open", { i: nodes }, (s, { i }) => {
        if (!isMain(order, rank, i) || s.get(opened) !== "no") return;
        return s.set(opened, s.get(isReady, i) ? "ready" : "not ready");
      });
      m.invariant("OthersFirst", (s) => s.get(opened) !== "ready" || nodes.every((i) => s.get(isReady, i)));
      m.final("End", () => true);
    };

  test.each<[string, Parameters<typeof service>[1]]>([
    ["by a number of its own", (_, rank, i) => rank.get(i) === 0],
    ["by its place", ([first], __, i) => i === first],
  ])("%s", (_, isMain) => {
    for (const size of [2, 3, 4]) {
      expect(verdict(service(size, isMain))).toMatch(ASYMMETRIC);
      expect(verdict(service(size, isMain), { symmetry: false })).toBe("OthersFirst");
    }
  });

  test("in its range", () => {
    const declare = (m: Model): void => {
      const nodes = m.scalarset("node", 2);
      const main = nodes.toSet().first()!;
      const isReady = m.perNode("isReady", nodes, false);
      const opened = m.cell("opened", "no");
      m.action("GetReady", { i: nodes }, (s, { i }) =>
        s.get(isReady, i) ? undefined : s.set(isReady, i, true),
      );
      m.action("Open", { i: [main] }, (s, { i }) =>
        s.get(opened) === "no" ? s.set(opened, s.get(isReady, i) ? "ready" : "not ready") : undefined,
      );
      m.invariant("OthersFirst", (s) => s.get(opened) !== "ready" || nodes.every((i) => s.get(isReady, i)));
      m.final("End", () => true);
    };
    expect(verdict(declare)).toMatch(ASYMMETRIC);
    expect(verdict(declare, { symmetry: false })).toBe("OthersFirst");
  });

  test("with a write that changes nothing in the first state that evaluates it", () => {
    const declare = (m: Model): void => {
      const nodes = m.scalarset("node", 2);
      const on = m.perNode("on", nodes, false);
      const off = m.cell("off", false);
      m.action("SwitchOn", { i: nodes }, (s, { i }) =>
        s.get(off) || nodes.some((j) => s.get(on, j)) ? undefined : s.set(on, i, true),
      );
      m.action("SwitchOff", (s) => s.set(off, true).set(on, nodes.toSet().last()!, false));
      m.invariant("OffIsOff", (s) => !s.get(off) || nodes.every((i) => !s.get(on, i)));
      m.final("End", () => true);
    };
    expect(verdict(declare)).toMatch(ASYMMETRIC);
    expect(verdict(declare, { symmetry: false })).toBe("OffIsOff");
  });

  test("under fairness", () => {
    const declare = (m: Model): void => {
      const nodes = m.scalarset("node", 2);
      const main = nodes.toSet().first()!;
      const wants = m.perNode("wants", nodes, false);
      const served = m.cell("served", false);
      m.action("Want", { i: nodes }, (s, { i }) => (s.get(wants, i) ? undefined : s.set(wants, i, true)));
      m.action("Serve", { i: nodes }, (s, { i }) =>
        i === main && s.get(wants, i) && !s.get(served) ? s.set(served, true) : undefined,
      );
      m.fair("weak", "Serve");
      m.leadsTo(
        "Served",
        (s) => nodes.some((i) => s.get(wants, i)),
        (s) => s.get(served),
      );
      m.final("End", () => true);
    };
    expect(verdict(declare)).toMatch(ASYMMETRIC);
    expect(verdict(declare, { symmetry: false })).toBe("Served");
  });
});

test("a choice by order is found at whatever step it is made", () => {
  const declare = (at: number) => (m: Model) => {
    const nodes = m.scalarset("node", 3);
    const marked = m.cell<Node | null>("marked", null);
    const state = m.cell("state", value({ count: 0, picked: null as Node | null }));
    m.action("Mark", { i: nodes }, (s, { i }) => (s.get(marked) === null ? s.set(marked, i) : undefined));
    m.action("Step", (s) => {
      const { count } = s.get(state);
      if (s.get(marked) === null || count === 2500) return;
      const one = count === at ? nodes.toSet().find(() => true)! : s.get(marked);
      return s.set(state, value({ count: count + 1, picked: one }));
    });
    m.final("End", () => true);
  };
  for (const at of [3, 1777, 2401]) expect(verdict(declare(at))).toMatch(ASYMMETRIC);
  expect(verdict(declare(9999))).toBe("holds");
});
