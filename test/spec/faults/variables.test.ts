/** What is left of each kind of variable after each fault after which a node comes back. */
import { Record } from "immutable";
import { describe, expect, test } from "vitest";
import { defineSpec } from "../../../src/index.ts";
import {
  STANDARD_FAULT_NAMES,
  STANDARD_FAULTS,
  type StandardFaultName,
} from "../../../src/spec/faults/index.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { State, StateView } from "../../../src/spec/state/state.ts";
import { anyOf } from "../../../src/spec/values/any-of.ts";
import type { IdSet, ModelValue } from "../../../src/spec/values/ids.ts";
import { explore, modelOf } from "../../support/engine.ts";
import { FAULTS as RESTATED_FAULTS } from "./outside/world.ts";

type Node = ModelValue<"node">;
type Client = ModelValue<"client">;
const Saved = Record({ saved: 0, cached: 0 }, "Saved");

/** A variable of which something is 0 at first, and 1 when node i has worked. */
interface Variable {
  readonly work: (s: State, i: Node) => State;
  readonly read: (s: StateView, i: Node) => number;
}
type Declare = (m: Model, nodes: IdSet<Node>, clients: IdSet<Client>) => Variable;

const FAULTS = { restart: "Restart", amnesia: "LoseDisk", powerLoss: "LosePower" } as const;
const ALL = ["restart", "amnesia", "powerLoss"];

const perNode =
  (options: { readonly persistent?: boolean; readonly synced?: boolean }, isWritten = false): Declare =>
  (m, nodes) => {
    const x = m.perNode("x", nodes, 0, options);
    return {
      work: (s, i) => (isWritten ? s.set(x, i, 1).sync(x, i) : s.set(x, i, 1)),
      read: (s, i) => s.get(x, i),
    };
  };

const perPair =
  (options: { readonly persistent?: boolean; readonly synced?: boolean }, isWritten = false): Declare =>
  (m, nodes) => {
    const x = m.perPair("x", [nodes, nodes], 0, options);
    const next = (s: State, i: Node): State => nodes.others(i).reduce((all, j) => all.set(x, i, j, 1), s);
    return {
      work: (s, i) =>
        isWritten ? nodes.others(i).reduce((all, j) => all.sync(x, i, j), next(s, i)) : next(s, i),
      read: (s, i) => nodes.others(i).reduce((sum, j) => sum + s.get(x, i, j), 0),
    };
  };

const fieldOf =
  (field: "saved" | "cached", isPair: boolean): Declare =>
  (m, nodes) => {
    const one = Saved({ saved: 1, cached: 1 });
    if (isPair) {
      const x = m.perPair("x", [nodes, nodes], Saved(), { persistent: ["saved"] });
      return { work: (s, i) => s.set(x, i, i, one), read: (s, i) => s.get(x, i, i)[field] };
    }
    const x = m.perNode("x", nodes, Saved(), { persistent: ["saved"] });
    return { work: (s, i) => s.set(x, i, one), read: (s, i) => s.get(x, i)[field] };
  };

test.each<[string, readonly string[], Declare]>([
  ["a cell", [], (m) => cell(m)],
  ["a history", [], (m) => history(m)],
  ["a budget", [], (m) => budget(m)],
  ["a variable of others", [], (m, _, clients) => ofClients(m, clients)],
  ["perNode, nothing said", ALL, perNode({})],
  ["perNode, not persistent", ALL, perNode({ persistent: false })],
  ["perNode, persistent", ["amnesia"], perNode({ persistent: true })],
  ["perNode, persistent, not written", ["amnesia", "powerLoss"], perNode({ persistent: true, synced: true })],
  ["perNode, persistent, written", ["amnesia"], perNode({ persistent: true, synced: true }, true)],
  ["perNode, a persistent field", ["amnesia"], fieldOf("saved", false)],
  ["perNode, another field", ALL, fieldOf("cached", false)],
  ["perPair, nothing said", ALL, perPair({})],
  ["perPair, not persistent", ALL, perPair({ persistent: false })],
  ["perPair, persistent", ["amnesia"], perPair({ persistent: true })],
  ["perPair, persistent, not written", ["amnesia", "powerLoss"], perPair({ persistent: true, synced: true })],
  ["perPair, persistent, written", ["amnesia"], perPair({ persistent: true, synced: true }, true)],
  ["perPair, a persistent field", ["amnesia"], fieldOf("saved", true)],
  ["perPair, another field", ALL, fieldOf("cached", true)],
  ["perPair of a node and a client", ALL, (m, nodes, clients) => withClient(m, nodes, clients)],
  ["perPair of a client and a node", [], (m, nodes, clients) => withClient(m, nodes, clients, true)],
])("%s is forgotten after %j", (_, forgotten, declare) => {
  const forgetting = Object.entries(FAULTS).filter(([fault, action]) => {
    const { violations, actions } = explore(
      modelOf((m) => {
        const nodes = m.scalarset("node", 2);
        const clients = m.scalarset("client", 1);
        const variable = declare(m, nodes, clients);
        // So that every fault finds something to forget, and something that is synced.
        const busy = m.perNode("busy", nodes, false);
        m.perNode("disk", nodes, 0, { persistent: true, synced: true });
        m.faults(nodes, { [fault]: 1 });
        m.action("Work", { i: nodes }, (s, { i }) =>
          nodes.some((j) => s.get(busy, j)) ? undefined : variable.work(s, i).set(busy, i, true),
        );
        m.stepProperty(
          "Keeps",
          { i: nodes },
          (before, after, { i }) => variable.read(after, i) >= variable.read(before, i),
          { only: [action] },
        );
        m.final("End", () => true);
      }),
    );
    expect(actions[action]!.enabled).toBeGreaterThan(0);
    return violations.length > 0;
  });
  expect(forgetting.map(([fault]) => fault)).toEqual(forgotten);
});

function cell(m: Model): Variable {
  const x = m.cell("x", 0);
  return { work: (s) => s.set(x, 1), read: (s) => s.get(x) };
}

function history(m: Model): Variable {
  const x = m.history("x", 0, (count: number) => count + 1);
  return { work: (s) => s.record(x, 1), read: (s) => s.get(x) };
}

function budget(m: Model): Variable {
  const x = m.budget("x", 1);
  return { work: (s) => s.spend(x), read: (s) => 1 - s.left(x) };
}

function ofClients(m: Model, clients: IdSet<Client>): Variable {
  const x = m.perNode("x", clients, 0);
  return {
    work: (s) => clients.reduce((next, c) => next.set(x, c, 1), s),
    read: (s) => clients.reduce((sum, c) => sum + s.get(x, c), 0),
  };
}

function withClient(m: Model, nodes: IdSet<Node>, clients: IdSet<Client>, isClients = false): Variable {
  if (isClients) {
    const x = m.perPair("x", [clients, nodes], 0);
    return {
      work: (s, i) => clients.reduce((next, c) => next.set(x, c, i, 1), s),
      read: (s, i) => clients.reduce((sum, c) => sum + s.get(x, c, i), 0),
    };
  }
  const x = m.perPair("x", [nodes, clients], 0);
  return {
    work: (s, i) => clients.reduce((next, c) => next.set(x, i, c, 1), s),
    read: (s, i) => clients.reduce((sum, c) => sum + s.get(x, i, c), 0),
  };
}

describe("where a variable may start with several values", () => {
  const declare = (fault: keyof typeof FAULTS, persistent: boolean) => (m: Model) => {
    const nodes = m.scalarset("node", 1);
    const x = m.perNode("x", nodes, anyOf([1, 2]), { persistent, ...(persistent ? { synced: true } : {}) });
    const busy = m.perNode("busy", nodes, false);
    m.perNode("disk", nodes, 0, { persistent: true, synced: true });
    m.faults(nodes, { [fault]: 1 });
    m.action("Work", { i: nodes }, (s, { i }) => (s.get(busy, i) ? undefined : s.set(busy, i, true)));
    m.stepProperty("Keeps", { i: nodes }, (before, after, { i }) => before.get(x, i) === after.get(x, i));
    m.final("End", () => true);
  };
  const isKept = (fault: keyof typeof FAULTS, persistent: boolean): boolean =>
    explore(modelOf(declare(fault, persistent))).violations.length === 0;

  test("a node comes back with any of them", () => expect(isKept("restart", false)).toBe(false));
  test("persistent data keeps the initial value that the node had", () => {
    expect(isKept("restart", true)).toBe(true);
    expect(isKept("powerLoss", true)).toBe(true);
  });
});

test("a disk that was lost is empty when power is lost, too", () => {
  const { violations } = explore(
    modelOf((m) => {
      const nodes = m.scalarset("node", 1);
      const term = m.perNode("term", nodes, 0, { persistent: true, synced: true });
      const isLost = m.perNode("isLost", nodes, false, { persistent: true });
      m.faults(nodes, { amnesia: 1, powerLoss: 1 });
      m.action("Save", { i: nodes }, (s, { i }) =>
        s.get(term, i) === 0 && !s.get(isLost, i)
          ? s.set(term, i, 1).sync(term, i).set(isLost, i, true)
          : undefined,
      );
      m.stepProperty(
        "StaysLost",
        { i: nodes },
        (before, after, { i }) => after.get(term, i) <= before.get(term, i),
        {
          only: ["LosePower"],
        },
      );
      m.final("End", () => true);
    }),
  );
  expect(violations).toEqual([]);
});

test("the values of m.initial start on a node's disk", () => {
  const { violations } = explore(
    modelOf((m) => {
      const nodes = m.scalarset("node", 1);
      const term = m.perNode("term", nodes, 0, { persistent: true, synced: true });
      const busy = m.perNode("busy", nodes, true);
      m.initial((s) => nodes.reduce((next, i) => next.set(term, i, 3), s));
      m.faults(nodes, { powerLoss: 1 });
      m.action("Rest", { i: nodes }, (s, { i }) => (s.get(busy, i) ? s.set(busy, i, false) : undefined));
      m.invariant("Term", { i: nodes }, (s, { i }) => s.get(term, i) === 3);
      m.final("End", () => true);
    }),
  );
  expect(violations).toEqual([]);
});

test("fields of a pair survive where the pairs start differently", () => {
  const Row = Record({ rank: 0, isSeen: false }, "Row");
  const { violations } = explore(
    modelOf((m) => {
      const nodes = m.orderedIds("node", 2);
      const rows = m.perPair("rows", [nodes, nodes], (_, j) => Row({ rank: j.number }), {
        persistent: ["rank"],
      });
      m.faults(nodes, { restart: 1 });
      m.action("See", { i: nodes, j: nodes }, (s, { i, j }) =>
        s.get(rows, i, j).isSeen ? undefined : s.update(rows, i, j, (row) => row.set("isSeen", true)),
      );
      m.invariant("Rank", { i: nodes, j: nodes }, (s, { i, j }) => s.get(rows, i, j).rank === j.number);
      m.final("End", () => true);
    }),
  );
  expect(violations).toEqual([]);
});

describe("the rows of the standard faults", () => {
  /** A model that can have every fault. The spec declares the fault, or `--faults` adds it. */
  function modelWith(fault: StandardFaultName, by: "spec" | "flag"): Model {
    const spec = defineSpec({
      name: "any-fault",
      parameters: {},
      model(m) {
        const nodes = m.scalarset("node", 2);
        const count = m.perNode<Node, number>("count", nodes, 0, { persistent: true, synced: true });
        m.clock(nodes, { ticks: 2 });
        m.action("Work", { i: nodes }, (s, { i }) => s.set(count, i, 1));
        m.ignore(
          m.network<{ from: Node; to: Node }>("net", nodes, { kind: "fifo" }),
          count,
          (value) => value > 0,
        );
        m.faults(nodes, by === "spec" ? { [fault]: 2 } : {});
      },
    });
    return spec.instantiate(spec.resolve(by === "flag" ? { [fault]: 2 } : {}));
  }

  test.each([
    ["spec", ["amnesia", "corruption"]],
    ["flag", ["restart", "amnesia", "powerLoss", "corruption"]],
  ] as const)("from the %s, exactly the faults %j switch m.ignore off", (by, faults) => {
    expect(STANDARD_FAULT_NAMES.filter((name) => modelWith(name, by).ignores.length === 0)).toEqual(faults);
  });

  test.each(STANDARD_FAULT_NAMES)("%s notes its scope for the reports", (fault) => {
    expect(modelWith(fault, "spec").appliedFaults.map(({ name }) => name)).toEqual([fault]);
  });

  test("the independent model has every fault", () => {
    expect(RESTATED_FAULTS.toSorted()).toEqual(STANDARD_FAULT_NAMES.toSorted());
  });

  test.each(STANDARD_FAULT_NAMES)("the row of %s names its actions", (fault) => {
    const names = modelWith(fault, "spec").actions.map(({ name }) => name);
    expect(new Set(names)).toEqual(new Set(["Tick", "Work", ...STANDARD_FAULTS[fault].actions]));
  });
});
