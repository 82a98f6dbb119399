/** Pauses, clocks and their jumps, on models whose states can be counted by hand. */
import { describe, expect, test } from "vitest";
import { faultsInWords } from "../../../src/report/text/faults-text.ts";
import { defineSpec } from "../../../src/spec/define-spec.ts";
import { assert } from "../../../src/spec/errors.ts";
import type { ClockOptions } from "../../../src/spec/model/clock.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import { integer } from "../../../src/spec/parameters.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { expectAgreement } from "../../support/agreement.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;
type Budgets = Parameters<Model["faults"]>[1];

const traces = (model: Model): string[] =>
  explore(model, { deadlock: false }).violations.map(({ trace }) =>
    trace
      .slice(1)
      .map(({ action }) => action)
      .join(" "),
  );

/** Each node has a lease until time 1. It checks the lease, and uses it within the same tick. */
function leases(m: Model, budgets: Budgets) {
  const nodes = m.scalarset("node", 2);
  const phase = m.perNode("phase", nodes, "idle", { persistent: false });
  const net = m.network<{ from: Node; to: Node }>("net", nodes, { kind: "bag" });
  const clock = m.clock(nodes, { ticks: 1, busy: (s, i) => s.get(phase, i) === "checked" });
  const environment = m.faults(nodes, budgets);
  m.action(
    "Check",
    { i: nodes },
    (s, { i }) => s.get(phase, i) === "idle" && clock.now(s, i) < 1 && s.set(phase, i, "checked"),
  );
  m.action(
    "Use",
    { i: nodes },
    (s, { i }) => s.get(phase, i) === "checked" && s.set(phase, i, clock.time(s) < 1 ? "done" : "late"),
  );
  return { nodes, phase, net, clock, environment };
}

test.each<[Budgets, string[]]>([
  [{}, []],
  [{ crash: 1, restart: 1, amnesia: 1 }, []],
  [{ pause: 1 }, ["Check(n1) Pause(n1) Tick Resume(n1) Use(n1)"]],
  [{ clockJump: 1 }, ["Tick JumpClock(n1, -1) Check(n1) Use(n1)"]],
])("with %j a lease is used too late by %j", (budgets, expected) => {
  const model = modelOf((m) => {
    const { nodes, phase } = leases(m, budgets);
    m.invariant("InTime", { i: nodes }, (s, { i }) => s.get(phase, i) !== "late");
  });
  expect(traces(model)).toEqual(expected);
});

test("the search agrees with the oracle, with and without symmetry", () => {
  expectAgreement(modelOf((m) => void leases(m, { pause: 1, clockJump: 1, restart: 1 })));
});

describe("a pause", () => {
  test("holds up deliveries, and ends with a crash or a restart", () => {
    const model = modelOf((m) => {
      const { nodes, net, environment } = leases(m, { pause: 1, crash: 1, restart: 1 });
      m.initial((s) =>
        s.send(
          net,
          nodes.map((i) => ({ from: i, to: i })),
        ),
      );
      m.receive("Take", net, (s) => s);
      m.stepProperty(
        "Waits",
        { i: nodes },
        (before, after, { i }) =>
          !environment.isPaused(before, i) || before.mailbox(net, i).size === after.mailbox(net, i).size,
      );
      m.invariant(
        "NotBoth",
        { i: nodes },
        (s, { i }) => !environment.isPaused(s, i) || !environment.isDown(s, i),
      );
      m.stepProperty(
        "StaysPaused",
        { i: nodes },
        (before, after, { i }) => !environment.isPaused(before, i) || environment.isPaused(after, i),
        { only: ["Restart"] },
      );
    });
    expect(
      explore(model, { keepGoing: true, deadlock: false }).violations.map(({ property }) => property),
    ).toEqual(["StaysPaused"]);
  });

  test.each<[Budgets, number]>([
    [{ pause: 2 }, 0],
    [{ crash: 1 }, 1],
  ])("ends in every fair run, unlike a crash: %j", (budgets, broken) => {
    const model = modelOf((m) => {
      const { nodes, phase } = leases(m, budgets);
      m.action("Resume", () => undefined);
      m.fair("weak", "Use");
      m.leadsTo(
        "Used",
        { i: nodes },
        (s, { i }) => s.get(phase, i) === "checked",
        (s, { i }) => s.get(phase, i) !== "checked",
      );
    });
    expect(traces(model)).toHaveLength(broken);
  });

  test("is refused where a step changes a paused node, even if it calls isDown", () => {
    const model = modelOf((m) => {
      const { nodes, phase, environment } = leases(m, { pause: 1 });
      m.action(
        "Reset",
        { i: nodes, j: nodes },
        (s, { j }) => !environment.isDown(s, j) && s.set(phase, j, "idle"),
      );
    });
    expect(() => explore(model)).toThrow(
      'changes phase of the node in its parameter "j" while that node is paused',
    );
  });

  test("is not added by a parameter of the spec that has its name", () => {
    const spec = defineSpec({
      name: "old",
      parameters: { pause: integer({ default: 2, meaning: "its own" }) },
      model(m, p) {
        const budget = m.budget("pause", p.pause);
        m.action("Pause", { i: m.scalarset("node", 1) }, (s) => s.spend(budget));
      },
    });
    expect(spec.instantiate(spec.resolve({ pause: 1 })).actions.map(({ name }) => name)).toEqual(["Pause"]);
  });
});

describe("clocks", () => {
  const clocks = (options: ClockOptions<Node>, budgets: Budgets = {}): Model =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      m.clock(nodes, options);
      m.faults(nodes, budgets);
    });

  test.each<[ClockOptions<Node>, Budgets, number]>([
    [{ ticks: 2 }, {}, 3],
    // At each time none, one or both are ahead.
    [{ ticks: 2, skew: 1 }, {}, 3 * 3],
    // No jump, +1 and +2 at each time; -1 from time 1; -2 at time 2.
    [{ ticks: 2 }, { clockJump: 1 }, 3 * 3 + 2 + 1],
    [{ ticks: 2, jump: 1 }, { clockJump: 1 }, 2 * 3 + 2],
  ])("%j with %j have %i states", (options, budgets, distinct) => {
    expect(explore(clocks(options, budgets)).distinct).toBe(distinct);
  });

  test("that are missing or wrongly declared are refused", () => {
    expect(() => modelOf((m) => void m.faults(m.scalarset("node", 1), { clockJump: 1 }))).toThrow(
      "it has no clocks",
    );
    expect(() => clocks({ ticks: 0 })).toThrow("ticks must be an integer of at least 1, got 0");
    expect(() => clocks({ ticks: 1 }, { pause: 1 })).toThrow("no action is taken by a node");
  });

  test("must not wait for messages behind a partition", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const net = m.network<{ from: Node; to: Node }>("net", nodes, { kind: "set" });
      m.clock(nodes, { ticks: 1, busy: (s, i) => !s.mailbox(net, i).isEmpty() });
      m.action("Send", { from: nodes, to: nodes }, (s, { from, to }) => s.send(net, { from, to }));
      m.faults(nodes, { partition: 1 });
    });
    expect(() => explore(model)).toThrow("time would stop during a partition");
  });
});

describe("a node that is busy", () => {
  /** A node asks, and may ask again; the answer lets it prepare and then finish. */
  const asking = (budgets: Budgets, busyIn: readonly string[], asksForPauses = false): Model =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const phase = m.perNode("phase", nodes, "idle");
      const net = m.network<{ type: "Ask" | "Answer"; from: Node; to: Node }>("net", nodes, { kind: "set" });
      const environment = m.faults(nodes, budgets);
      const clock = m.clock(nodes, {
        ticks: 1,
        busy: (s, i) =>
          (busyIn.includes(s.get(phase, i)) || (busyIn.includes("mail") && !s.mailbox(net, i).isEmpty())) &&
          !(asksForPauses && nodes.some((j) => environment.isPaused(s, j))),
      });
      m.action(
        "Ask",
        { from: nodes, to: nodes },
        (s, { from, to }) =>
          from !== to &&
          clock.time(s) === 0 &&
          ["idle", "waiting"].includes(s.get(phase, from)) &&
          s.set(phase, from, "waiting").send(net, { type: "Ask", from, to }),
      );
      m.receive("Answer", net, "Ask", (s, { from, to }) =>
        s.send(net, { type: "Answer", from: to, to: from }),
      );
      m.receive("Hear", net, "Answer", (s, { to }) => s.set(phase, to, "heard"));
      m.action(
        "Prepare",
        { i: nodes },
        (s, { i }) => s.get(phase, i) === "heard" && s.set(phase, i, "ready"),
      );
      m.action("Finish", { i: nodes }, (s, { i }) => s.get(phase, i) === "ready" && s.set(phase, i, "done"));
      m.invariant(
        "InTime",
        { i: nodes },
        (s, { i }) => clock.time(s) === 0 || !environment.runs(s, i) || !busyIn.includes(s.get(phase, i)),
      );
    });

  test.each(["pause", "crash", "partition"])(
    "must not stop time by waiting for a peer during a %s",
    (fault) => {
      expect(() => explore(asking({ [fault]: 1 }, ["waiting"]))).toThrow(`time would stop during a ${fault}`);
    },
  );

  test("may wait for a peer without faults, or if it asks about them", () => {
    expect(traces(asking({}, ["waiting"]))).toEqual([]);
    expect(traces(asking({ pause: 1 }, ["waiting"], true))).toEqual(["Ask(n1, n2) Pause(n2) Tick"]);
  });

  test("fails an assertion in its own action, not in Tick", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const environment = m.faults(nodes, { pause: 1 });
      m.clock(nodes, { ticks: 1, busy: () => true });
      m.action("Work", { i: nodes }, (s) => {
        assert(!nodes.some((j) => environment.isPaused(s, j)), "all run");
        return s;
      });
    });
    expect(
      explore(model, { keepGoing: true, deadlock: false }).violations.map(({ property }) => property),
    ).toEqual(["Work"]);
  });

  test("may have many other steps beside its work", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const left = m.perNode("left", nodes, 6);
      const mode = m.cell("mode", 0);
      m.faults(nodes, { pause: 1 });
      m.clock(nodes, { ticks: 1, busy: (s, i) => s.get(left, i) > 0 });
      m.action("Switch", { i: nodes, to: [0, 1, 2] }, (s, { to }) => s.set(mode, to));
      m.action("Work", { i: nodes }, (s, { i }) => s.get(left, i) > 0 && s.update(left, i, (n) => n - 1));
    });
    expect(explore(model, { audit: false }).actions.Tick!.enabled).toBeGreaterThan(0);
  });

  test.each(["pause", "crash", "partition"])("is named as an assumption in the report of a %s", (fault) => {
    expect(faultsInWords(asking({ [fault]: 1 }, []).appliedFaults)[0]).toContain(
      "the model's clocks still wait for every running node that is busy",
    );
  });

  test("may need several steps and deliveries of its own", { tags: "costly" }, () => {
    expect(traces(asking({ crash: 1 }, ["heard", "ready", "mail"]))).toEqual([]);
  });
});
