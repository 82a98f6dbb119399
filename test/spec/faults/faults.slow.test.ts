/** Every fault that a model can have without code of its own: nothing of it without a budget, and what it does with one. */
import { Record } from "immutable";
import { describe, expect, test } from "vitest";
import type { StandardFaultName } from "../../../src/spec/faults/index.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { NetworkKind } from "../../../src/spec/networks.ts";
import { restarted } from "../../../src/spec/state/restart.ts";
import type { StateView } from "../../../src/spec/state/state.ts";
import { anyOf } from "../../../src/spec/values/any-of.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { expectAgreement } from "../../support/agreement.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;
type Budgets = Readonly<Partial<{ [Name in StandardFaultName]: number }>>;
const Server = Record({ saved: 0, cached: 0 }, "Server");

/** The properties that fail, with the steps of their shortest traces. */
function broken(declare: (m: Model) => void): { [property: string]: number } {
  const model = modelOf(declare);
  expectAgreement(model);
  return Object.fromEntries(
    explore(model, { keepGoing: true }).violations.map(({ property, trace }) => [property, trace.length - 1]),
  );
}

/** n1 works once; the others are told, and note it. */
function declare(m: Model, budgets: Budgets, kind: NetworkKind = "bag") {
  const nodes = m.scalarset("node", 3);
  const server = m.perNode("server", nodes, Server(), { persistent: ["saved"], synced: true });
  const net = m.network<{ type: "Done"; from: Node; to: Node }>("net", nodes, { kind });
  const environment = m.faults(nodes, budgets);
  const work = m.budget("work", 1);
  m.action("Work", { i: nodes }, (s, { i }) =>
    s
      .spend(work)
      .set(server, i, Server({ saved: 1, cached: 1 }))
      .send(
        net,
        nodes.others(i).map((to) => ({ type: "Done", from: i, to })),
      ),
  );
  m.receive("Hear", net, "Done", (s, { to }) =>
    s.set(server, to, Server({ saved: 2, cached: 2 })).sync(server, to),
  );
  return { nodes, server, net, environment, work };
}

const cases: readonly {
  fault: StandardFaultName;
  kind?: NetworkKind;
  /** Properties that fail with a budget of 1, and after how many steps. */
  fails: Readonly<{ [property: string]: number }>;
  property: (m: Model, variables: ReturnType<typeof declare>) => void;
}[] = [
  {
    fault: "crash",
    fails: { AllUp: 1, StaysUp: 1 },
    property: (m, { nodes, server, environment }) => {
      m.invariant("AllUp", (s) => nodes.every((i) => !environment.isDown(s, i)));
      m.stepProperty(
        "StaysUp",
        { i: nodes },
        (before, after, { i }) => environment.isDown(before, i) || !environment.isDown(after, i),
      );
      m.stepProperty(
        "TheDownDoNothing",
        { i: nodes },
        (before, after, { i }) =>
          !environment.isDown(before, i) || before.get(server, i).equals(after.get(server, i)),
      );
    },
  },
  {
    fault: "restart",
    fails: { KeepsAll: 2 },
    property: (m, { nodes, server }) => {
      m.stepProperty(
        "KeepsAll",
        { i: nodes },
        (before, after, { i }) => before.get(server, i).cached <= after.get(server, i).cached,
      );
      m.stepProperty(
        "KeepsSaved",
        { i: nodes },
        (before, after, { i }) => before.get(server, i).saved <= after.get(server, i).saved,
      );
    },
  },
  {
    fault: "amnesia",
    fails: { KeepsSaved: 2 },
    property: (m, { nodes, server }) =>
      m.stepProperty(
        "KeepsSaved",
        { i: nodes },
        (before, after, { i }) => before.get(server, i).saved <= after.get(server, i).saved,
      ),
  },
  {
    fault: "powerLoss",
    // Work is not synced, and what was heard is.
    fails: { KeepsSaved: 2 },
    property: (m, { nodes, server }) => {
      const keeps =
        (saved: number) =>
        (before: StateView, after: StateView, { i }: { i: Node }) =>
          before.get(server, i).saved !== saved || after.get(server, i).saved > 0;
      m.stepProperty("KeepsSaved", { i: nodes }, keeps(1));
      m.stepProperty("KeepsSynced", { i: nodes }, keeps(2));
    },
  },
  {
    fault: "partition",
    fails: { Connected: 1 },
    property: (m, { nodes, server, environment }) => {
      m.invariant("Connected", (s) => nodes.every((i) => nodes.every((j) => !environment.isCut(s, i, j))));
      m.invariant("BothWays", (s) =>
        nodes.every((i) => nodes.every((j) => environment.isCut(s, i, j) === environment.isCut(s, j, i))),
      );
      // Who hears of it was not cut off, or it healed.
      m.stepProperty(
        "NothingGetsAcross",
        { i: nodes, j: nodes },
        (before, after, { i, j }) =>
          !environment.isCut(before, i, j) ||
          before.get(server, i).saved !== 1 ||
          before.get(server, j).equals(after.get(server, j)),
      );
    },
  },
  {
    fault: "isolation",
    fails: { Connected: 1 },
    property: (m, { nodes, environment }) => {
      m.invariant("Connected", (s) => nodes.every((i) => nodes.every((j) => !environment.isCut(s, i, j))));
      m.invariant(
        "OneAlone",
        (s) => nodes.count((i) => nodes.others(i).every((j) => environment.isCut(s, i, j))) <= 1,
      );
    },
  },
  {
    fault: "oneWayPartition",
    fails: { BothWays: 1 },
    property: (m, { nodes, environment }) =>
      m.invariant("BothWays", (s) =>
        nodes.every((i) => nodes.every((j) => environment.isCut(s, i, j) === environment.isCut(s, j, i))),
      ),
  },
  {
    fault: "disconnect",
    kind: "fifo",
    fails: { EverybodyHears: 2 },
    property: (m, variables) => everybodyHears(m, variables),
  },
  { fault: "loss", fails: { EverybodyHears: 2 }, property: (m, variables) => everybodyHears(m, variables) },
  {
    fault: "duplication",
    fails: { OneCopy: 2 },
    property: (m, { nodes, net }) =>
      m.invariant("OneCopy", { i: nodes }, (s, { i }) => s.mailbox(net, i).every((count) => count === 1)),
  },
];

function everybodyHears(m: Model, { nodes, server, net, work }: ReturnType<typeof declare>): void {
  m.invariant("EverybodyHears", (s) => {
    const isUnderWay = (i: Node): boolean =>
      nodes.some(
        (j) => !(net.kind.role === "channel" ? s.channel(net, j, i) : s.mailbox(net, i, j)).isEmpty(),
      );
    return s.left(work) === 1 || nodes.every((i) => s.get(server, i).saved > 0 || isUnderWay(i));
  });
}

describe.each(cases)("$fault", ({ fault, kind, fails, property }) => {
  test("does not occur without a budget", () => {
    const model = modelOf((m) => property(m, declare(m, { [fault]: 0 }, kind)));
    expect(model.actions.map(({ name }) => name)).toEqual(["Work", "Hear"]);
    expect(broken((m) => property(m, declare(m, { [fault]: 0 }, kind)))).toEqual({});
  });

  test("violates exactly the expected properties", () => {
    expect(broken((m) => property(m, declare(m, { [fault]: 1 }, kind)))).toEqual(fails);
  });
});

test("a node that crashed comes back if it may restart", () => {
  const comesBack = (m: Model, budgets: Budgets): void => {
    const { nodes, environment } = declare(m, budgets);
    m.stepProperty(
      "StaysDown",
      { i: nodes },
      (before, after, { i }) => !environment.isDown(before, i) || environment.isDown(after, i),
    );
  };
  expect(broken((m) => comesBack(m, { crash: 1 }))).toEqual({});
  expect(broken((m) => comesBack(m, { crash: 1, restart: 1 }))).toEqual({ StaysDown: 2 });
});

test("a fault that the model cannot have is refused with the reason", () => {
  const bare = (budgets: Budgets) => () =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      m.perNode("server", nodes, 0);
      m.faults(nodes, budgets);
    });
  expect(bare({ powerLoss: 1 })).toThrow("no m.perNode() variable is declared with { synced: true }");
  expect(bare({ partition: 1 })).toThrow("the fault partition has no effect on the model: it has no network");
  expect(bare({ restart: 1 })).toThrow("it does not declare which data of a node survives a crash");
  expect(bare({ loss: 1 })).toThrow("it has no network");
  expect(bare({ disconnect: 1 })).toThrow("it has no FIFO network");
});

test("an empty list of persistent fields declares that nothing survives a crash", () => {
  const declareWith = (persistent: readonly "saved"[]) => (m: Model) => {
    const nodes = m.scalarset("node", 2);
    const server = m.perNode("server", nodes, Server(), { persistent });
    m.faults(nodes, { restart: 1 });
    m.final("End", () => true);
    m.action(
      "Save",
      { i: nodes },
      (s, { i }) => s.get(server, i).saved === 0 && s.set(server, i, Server({ saved: 1 })),
    );
    m.stepProperty(
      "Keeps",
      { i: nodes },
      (before, after, { i }) => before.get(server, i).saved <= after.get(server, i).saved,
    );
  };
  expect(broken(declareWith(["saved"]))).toEqual({});
  expect(broken(declareWith([]))).toEqual({ Keeps: 2 });
});

test("a function in persistent computes the value after a restart, and the data of a sync", () => {
  const declareWith =
    (budgets: Budgets, persistent: (before: ReturnType<typeof Server>) => ReturnType<typeof Server>) =>
    (m: Model) => {
      const nodes = m.scalarset("node", 2);
      const server = m.perNode("server", nodes, Server(), { persistent, synced: true });
      m.faults(nodes, budgets);
      m.final("End", () => true);
      m.action("Save", { i: nodes }, (s, { i }) => {
        const { saved } = s.get(server, i);
        return saved < 2 && s.set(server, i, Server({ saved: saved + 1, cached: 1 })).sync(server, i);
      });
      m.invariant("NoneInCacheAlone", { i: nodes }, (s, { i }) => {
        const { saved, cached } = s.get(server, i);
        return cached === 0 || saved > 0;
      });
      m.stepProperty(
        "Keeps",
        { i: nodes },
        (before, after, { i }) => before.get(server, i).saved <= after.get(server, i).saved,
      );
    };
  const keeps = ({ saved }: ReturnType<typeof Server>) => Server({ saved });
  const losesOne = ({ saved }: ReturnType<typeof Server>) => Server({ saved: Math.max(0, saved - 1) });
  for (const fault of ["restart", "powerLoss"] as const) {
    expect(broken(declareWith({ [fault]: 1 }, keeps))).toEqual({});
    expect(broken(declareWith({ [fault]: 1 }, losesOne))).toEqual({ Keeps: 2 });
  }
});

test("a power loss does not apply the function of persistent a second time", () => {
  const declareWith = (budgets: Budgets) => (m: Model) => {
    const nodes = m.scalarset("node", 1);
    const losesOne = ({ saved }: ReturnType<typeof Server>) => Server({ saved: Math.max(0, saved - 1) });
    const server = m.perNode("server", nodes, Server(), { persistent: losesOne, synced: true });
    m.faults(nodes, budgets);
    m.final("End", () => true);
    m.action("Save", { i: nodes }, (s, { i }) => {
      const { saved } = s.get(server, i);
      return saved < 3 && s.set(server, i, Server({ saved: saved + 1 })).sync(server, i);
    });
    m.stepProperty(
      "LosesOneAtMost",
      { i: nodes },
      (before, after, { i }) => before.get(server, i).saved <= after.get(server, i).saved + 1,
    );
  };
  expect(broken(declareWith({ restart: 1 }))).toEqual({});
  expect(broken(declareWith({ powerLoss: 1 }))).toEqual({});
});

test("a node that has lost its disk gets a new disk with its initial values", () => {
  expect(
    broken((m) => {
      const nodes = m.scalarset("node", 1);
      const rank = m.perNode("rank", nodes, anyOf([1, 2]), { persistent: true, synced: true });
      const works = m.perNode("works", nodes, false);
      m.action("Work", { i: nodes }, (s, { i }) => s.set(works, i, true));
      m.faults(nodes, { amnesia: 1, powerLoss: 1 });
      m.final("End", () => true);
      m.stepProperty(
        "RankIsOnDisk",
        { i: nodes },
        (before, after, { i }) => before.get(rank, i) === after.get(rank, i),
        { except: ["LoseDisk"] },
      );
    }),
  ).toEqual({});
});

test.each([
  ["all", true],
  ["each field", ["saved", "cached"]],
  ["a function", (before: ReturnType<typeof Server>) => before],
] as const)("the spec's own restart keeps the persistent data: %s", (_, persistent) => {
  expect(
    broken((m) => {
      const nodes = m.scalarset("node", 2);
      const server = m.perNode("server", nodes, Server(), { persistent });
      const restarts = m.budget("restarts", 1);
      m.final("End", () => true);
      m.action("Save", { i: nodes }, (s, { i }) => s.set(server, i, Server({ saved: 1, cached: 1 })));
      m.action("Restart", { i: nodes }, (s, { i }) =>
        s.spend(restarts).update(server, i, (me) => restarted(server, me)),
      );
      m.stepProperty(
        "Keeps",
        { i: nodes },
        (before, after, { i }) => before.get(server, i).saved <= after.get(server, i).saved,
      );
    }),
  ).toEqual({});
});
