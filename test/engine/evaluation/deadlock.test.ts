/** The definition of a deadlock, on two clients that take two locks in opposite orders. */
import { describe, expect, test } from "vitest";
import { exploreGraph } from "../../../src/check/graph/graph.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { Cell } from "../../../src/spec/state/variables.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { explore, modelOf } from "../../support/engine.ts";
import { Reference } from "../../support/reference.ts";

type Node = ModelValue<"node">;
type Declare = (m: Model) => void;

/** Both nodes are stuck after two steps. */
function locks(m: Model) {
  const nodes = m.scalarset("node", 2);
  const holds = m.perNode("holds", nodes, false, { persistent: false });
  m.action("Lock", { i: nodes }, (s, { i }) => !s.get(holds, i) && s.set(holds, i, true));
  m.action(
    "Work",
    { i: nodes },
    (s, { i }) => s.get(holds, i) && nodes.count((j) => s.get(holds, j)) === 1 && s.set(holds, i, false),
  );
  return nodes;
}

/** One node takes one step, and is then done. */
function oneJob(m: Model) {
  const nodes = m.scalarset("node", 1);
  const isDone = m.perNode("isDone", nodes, false, { persistent: true });
  m.action("Finish", { i: nodes }, (s, { i }) => !s.get(isDone, i) && s.set(isDone, i, true));
  m.final("Done", (s) => nodes.every((i) => s.get(isDone, i)));
  return nodes;
}

/** Returns what the search finds, after comparing it with the search without symmetry, the reference and the graph. */
function found(declare: Declare) {
  const [reduced, plain] = [true, false].map((symmetry) => explore(modelOf(declare), { symmetry }));
  const [steps, plainSteps] = [reduced, plain].map(
    ({ violations: [first] }) => first && first.trace.length - 1,
  );
  expect(plainSteps).toBe(steps);
  expect(new Reference(modelOf(declare)).run().violated.get("deadlock")).toBe(steps);
  const options = { statesMax: 1000, depthMax: null, properties: null, deadlock: true };
  const { states } = exploreGraph(modelOf(declare), options)!;
  expect(states.find(({ deadlock }) => deadlock)?.depth).toBe(steps);
  if (steps !== undefined) return { steps, why: reduced.violations[0].message };
  if (modelOf(declare).finals.length === 0)
    expect(states.filter(({ cut }) => cut)).toHaveLength(plain.excused);
  return { excused: reduced.excused };
}

const beside =
  (more: (m: Model, nodes: ReturnType<typeof locks>) => void): Declare =>
  (m) =>
    more(m, locks(m));

describe("a deadlock is not hidden by", () => {
  test.each<[string, Declare, number, string]>([
    ["nothing", beside(() => {}), 2, ""],
    ["a step that changes nothing", beside((m) => m.action("Wait", (s) => s)), 2, "Wait changes nothing"],
    [
      "a pause",
      beside((m, nodes) => m.faults(nodes, { pause: 1 })),
      2,
      "Pause is a fault, which need not happen",
    ],
    [
      "a restart that would end it",
      beside((m, nodes) => m.faults(nodes, { restart: "any" })),
      2,
      "Restart is a fault, which need not happen",
    ],
    [
      "a fault that is off",
      beside((m) => {
        const [wipes, isWiped] = [m.faultBudget("wipes", 0), m.cell<boolean>("isWiped", false)];
        m.action("Wipe", (s) => s.spend(wipes).set(isWiped, true), { fault: true });
      }),
      2,
      "",
    ],
    [
      "a step that only spends a budget",
      beside((m) => {
        const pings = m.budget("pings", 1);
        m.action("Ping", (s) => s.spend(pings));
      }),
      3,
      "Ping is at its limit, but would not help",
    ],
    [
      "a clock that no action reads",
      beside((m, nodes) => m.clock(nodes, { ticks: 1 })),
      3,
      "Tick is at its limit, but would not help",
    ],
    [
      "repeated deliveries",
      (m) => {
        const nodes = m.scalarset("node", 1);
        const net = m.network<{ to: Node }>("net", nodes, { kind: "sent-set" });
        m.action("Ask", { to: nodes }, (s, { to }) => s.send(net, { to }));
        m.receive("Refuse", net, (s) => s);
      },
      1,
      "Ask, Refuse change nothing",
    ],
  ])("%s", (_, declare, steps, why) => {
    expect(found(declare)).toEqual({ steps, why });
  });
});

describe("a step that spends the budget of a fault is a fault", () => {
  test.each([1, "any"] as const)("with the limit %s", (limit) => {
    const declare = beside((m) => {
      const [flips, bit] = [m.faultBudget("flips", limit), m.cell<boolean>("bit", false)];
      m.action("Flip", (s) => s.spend(flips).update(bit, (now) => !now));
    });
    expect(found(declare)).toEqual({ steps: 2, why: "Flip is a fault, which need not happen" });
  });
});

test("a guard that tests a budget with left() excuses no state, and the message says so", () => {
  const declare: Declare = (m) => {
    const [tries, count] = [m.budget("tries", 1), m.cell<number>("count", 0)];
    m.action("Try", (s) => s.left(tries) > 0 && s.spend(tries).set(count, 1));
  };
  expect(found(declare)).toEqual({ steps: 1, why: expect.stringMatching(/^Try tests .* with left\(\)/) });
});

describe("the spec's own restart of a running node is no recovery", () => {
  const restarting =
    (crashes: number | "any", wipes: boolean): Declare =>
    (m) => {
      const [isUp, isStuck] = [m.cell<boolean>("isUp", true), m.cell<boolean>("isStuck", false)];
      const budget = m.faultBudget("crashes", crashes);
      m.action("Work", (s) => s.get(isUp) && s.set(isStuck, true));
      m.action(
        "Crash",
        (s) => s.get(isUp) && (wipes ? s.set(isStuck, false) : s).spend(budget).set(isUp, false),
        { fault: "crash" },
      );
      m.action("Restart", (s) => s.set(isUp, true).set(isStuck, false), { fault: "restart" });
    };

  test.each([
    [0, true],
    [1, true],
    ["any", false],
  ] as const)("with crashes=%s", (crashes, wipes) => {
    expect(found(restarting(crashes, wipes))).toMatchObject({ steps: 1 });
  });
});

describe("a limit excuses a stuck state, which is counted, if it blocks", () => {
  const counting =
    (more: (m: Model, count: Cell<number>) => void): Declare =>
    (m) =>
      more(m, m.cell("count", 0));

  test.each<[string, Declare]>([
    [
      "a step that would change a variable, although no other action reads it",
      counting((m, count) => {
        const writes = m.budget("writes", 2);
        m.action("Write", (s) => s.spend(writes).update(count, (n) => n + 1));
      }),
    ],
    [
      "a step that tests a bound",
      counting((m, count) => {
        const most = m.bound("most", 2);
        m.action("Count", (s) => s.within(most, s.get(count) + 1) && s.update(count, (n) => n + 1));
      }),
    ],
    [
      "a step that reads its budget first",
      counting((m, count) => {
        const writes = m.budget("writes", 1);
        m.action("Write", (s) => (s.left(writes) === 0 ? s.spend(writes) : s.spend(writes).set(count, 1)));
      }),
    ],
    [
      "a tick for which an action waits",
      counting((m, count) => {
        const clock = m.clock(m.scalarset("node", 1), { ticks: 1 });
        m.action("Expire", (s) => clock.time(s) > 5 && s.set(count, 1));
      }),
    ],
  ])("%s", (_, declare) => {
    expect(found(declare)).toEqual({ excused: 1 });
  });

  test("but a final state is not counted", () => {
    const declare = counting((m, count) => {
      const writes = m.budget("writes", 1);
      m.action("Write", (s) => s.spend(writes).update(count, (n) => n + 1));
      m.final("Written", (s) => s.get(count) === 1);
    });
    expect(found(declare)).toEqual({ excused: 0 });
  });
});

test.each(["before", "after"])("a bound that is tested %s a false guard excuses nothing", (order) => {
  const declare: Declare = (m) => {
    const [count, most] = [m.cell<number>("count", 0), m.bound("most", 1)];
    m.action("Count", (s) => {
      const tests = [() => s.within(most, s.get(count) + 1), () => s.get(count) === 0];
      return (order === "before" ? tests : tests.reverse()).every((one) => one()) && s.set(count, 1);
    });
  };
  expect(found(declare)).toMatchObject({ steps: 1 });
});

describe("a protocol that waits for the end of an outage", () => {
  test("is not stuck during a pause", () => {
    expect(found((m) => m.faults(oneJob(m), { pause: 1 }))).toEqual({ excused: 0 });
  });

  test("is not stuck while a crashed node can restart", () => {
    expect(found((m) => m.faults(oneJob(m), { crash: 1, restart: 1 }))).toEqual({ excused: 0 });
  });

  test("is not stuck if only the budget of restarts is used up", () => {
    expect(found((m) => m.faults(oneJob(m), { crash: 2, restart: 1 }))).toEqual({ excused: 0 });
  });

  test("is in a deadlock if no node ever restarts", () => {
    expect(found((m) => m.faults(oneJob(m), { crash: 1 }))).toEqual({ steps: 1, why: "" });
  });

  test.each([
    ["crash", "restart"],
    ["partition", "heal"],
  ] as const)("is not stuck after the spec's own %s, which a %s ends", (begins, ends) => {
    const declare: Declare = (m) => {
      const [isUp, isDone] = [m.cell<boolean>("isUp", true), m.cell<boolean>("isDone", false)];
      m.action("Finish", (s) => s.get(isUp) && s.set(isDone, true));
      m.action("Begin", (s) => s.set(isUp, false), { fault: begins });
      m.action("End", (s) => s.set(isUp, true), { fault: ends });
      m.final("Done", (s) => s.get(isDone));
    };
    expect(found(declare)).toEqual({ excused: 0 });
  });

  test("is not stuck if an outcome is marked as a heal", () => {
    const declare: Declare = (m) => {
      const [isCut, isDone] = [m.cell<boolean>("isCut", false), m.cell<boolean>("isDone", false)];
      m.action("Finish", (s) => !s.get(isCut) && s.set(isDone, true));
      m.action("Link", (s) => s.set(isCut, !s.get(isCut)).asFault(s.get(isCut) ? "heal" : "partition"));
      m.final("Done", (s) => s.get(isDone));
    };
    expect(found(declare)).toEqual({ excused: 0 });
  });
});

test.each([false, true])(
  "a message that its receiver only drops is progress; with m.ignore: %s",
  (ignores) => {
    const declare: Declare = (m) => {
      const nodes = m.scalarset("node", 1);
      const isDeaf = m.perNode("isDeaf", nodes, true);
      const net = m.network<{ to: Node }>("net", nodes, { kind: "set" });
      m.action("Beat", { to: nodes }, (s, { to }) => s.send(net, { to }));
      m.receive("Drop", net, (s) => s);
      if (ignores) m.ignore(net, isDeaf, (deaf) => deaf);
    };
    expect(found(declare)).toEqual({ excused: 0 });
  },
);
