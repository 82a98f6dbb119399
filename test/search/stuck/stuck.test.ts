/** A final state must stay reachable without further faults. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { runScenario } from "../../../src/engine/step/scenario.ts";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import { byzantineQuorum } from "../../../src/spec/byzantine.ts";
import { takeObservations } from "../../../src/spec/doubts.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { explore, modelOf } from "../../support/engine.ts";
import { seedCount } from "../../support/full.ts";
import { onDisk } from "../../support/resumption.ts";

type Declare = (m: Model) => void;

/** Returns the steps to the deadlock, or null. The search without symmetry and a replay must agree. */
function stuckAfter(declare: Declare): (string | null)[] | null {
  const [found, plain] = [true, false].map((symmetry) => explore(modelOf(declare), { symmetry }));
  expect(plain.violations[0]?.trace.length).toBe(found.violations[0]?.trace.length);
  if (found.violations.length === 0) {
    expect(found).toMatchObject({ mayBeStuck: false });
    return null;
  }
  const [{ kind, trace }] = found.violations;
  const steps = trace
    .slice(1)
    .map(({ action, choice }) => ({ action: action!, choice: choice?.place ?? undefined }));
  const scenario = { initial: null, steps, endsStuck: true } as Parameters<typeof runScenario>[1];
  const { findings } = runScenario(new Stepper(modelOf(declare)), scenario);
  expect([kind, findings]).toMatchObject(["deadlock", [{ kind: "deadlock", step: steps.length }]]);
  return trace.slice(1).map(({ actionName }) => actionName);
}

/** A job that may be lost. `more` declares the actions that could save it. */
function job(more: (m: Model, state: ReturnType<typeof stateOf>) => void): Declare {
  return (m) => {
    const state = stateOf(m);
    m.action("Finish", (s) => s.get(state) === "new" && s.set(state, "done"));
    m.action("Lose", (s) => s.get(state) === "new" && s.set(state, "lost"));
    m.final("Done", (s) => s.get(state) === "done");
    more(m, state);
  };
}

const stateOf = (m: Model) => m.cell<string>("state", "new");

function beating(m: Model): void {
  const beat = m.cell<boolean>("beat", false);
  m.action("Beat", (s) => s.update(beat, (was) => !was));
}

describe("a lost job is a deadlock beside", () => {
  test.each<[string, Parameters<typeof job>[0]]>([
    ["a heartbeat", beating],
    [
      "a budget of requests",
      (m) => {
        const [asked, requests] = [m.cell<number>("asked", 0), m.budget("requests", 1)];
        m.action("Ask", (s) => s.spend(requests).update(asked, (n) => n + 1));
      },
    ],
    [
      "a bound on terms",
      (m) => {
        const [term, most] = [m.cell<number>("term", 0), m.bound("most", 1)];
        m.action("Timeout", (s) => s.within(most, s.get(term) + 1) && s.update(term, (n) => n + 1));
      },
    ],
    [
      "a heartbeat and a fault that would save it",
      (m, state) => {
        beating(m);
        m.action("Wipe", (s) => s.set(state, "new"), { fault: "corruption" });
      },
    ],
    [
      "a retry that its receiver ignores",
      (m) => {
        const nodes = m.scalarset("node", 1);
        const isDeaf = m.perNode("isDeaf", nodes, true);
        const net = m.network<{ type: "Ask"; to: ModelValue<"node"> }>("net", nodes, { kind: "set" });
        m.action("Ask", { to: nodes }, (s, { to }) => s.send(net, { type: "Ask", to }));
        m.receive("Answer", net, "Ask", (s) => s);
        m.ignore(net, isDeaf as never, (deaf) => deaf === true);
      },
    ],
  ])("%s", (_, more) => {
    expect(stuckAfter(job(more))).toEqual(["Lose"]);
  });
});

describe("a lost job is no deadlock if it is saved by", () => {
  const savedInTerm = (wanted: number, limit: "bound" | "budget" | "constraint"): Declare =>
    job((m, state) => {
      const term = m.cell<number>("term", 0);
      const most = limit === "bound" ? m.bound("most", 1) : null;
      const timeouts = limit === "budget" ? m.budget("timeouts", 1) : null;
      if (limit === "constraint") m.constraint("Small", (s) => s.get(term) <= 1);
      m.action("Timeout", (s) => {
        if (most !== null && !s.within(most, s.get(term) + 1)) return;
        return (timeouts === null ? s : s.spend(timeouts)).update(term, (n) => n + 1);
      });
      m.action("Save", (s) => s.get(term) >= wanted && s.set(state, "done"));
      beating(m);
    });

  test.each(
    [2, 5, 40].flatMap((term) =>
      (["bound", "budget", "constraint"] as const).map((limit) => [term, limit] as const),
    ),
  )("term %d, beyond a %s", (term, limit) => {
    expect(stuckAfter(savedInTerm(term, limit))).toBeNull();
    expect(explore(modelOf(savedInTerm(term, limit)))).toMatchObject({ excused: 0 });
  });

  test("the end of an outage", () => {
    const healing = job((m, state) => {
      beating(m);
      m.action("Heal", (s) => s.get(state) === "lost" && s.set(state, "new"), { fault: "heal" });
    });
    expect(stuckAfter(healing)).toBeNull();
  });
});

test("a bound still excuses a state if the spec throws beyond it", () => {
  const declare = job((m) => {
    const [round, most] = [m.cell<number>("round", 0), m.bound("most", 1)];
    const sizes = [[1], [2]];
    m.action("Next", (s) => s.within(most, s.get(round) + 1) && s.set(round, sizes[s.get(round) + 1].length));
  });
  expect(explore(modelOf(declare))).toMatchObject({ violations: [], excused: 1, mayBeStuck: false });
});

test("a constraint excuses a state, because no search beyond it is complete", () => {
  const declare = job((m) => {
    const term = m.cell<number>("term", 0);
    m.action("Timeout", (s) => s.update(term, (n) => n + 1));
    m.constraint("Small", (s) => s.get(term) <= 1);
    beating(m);
  });
  expect(explore(modelOf(declare))).toMatchObject({ violations: [], excused: 1, mayBeStuck: false });
});

test("one higher term is enough, however many nodes must enter it", () => {
  const declare = job((m, state) => {
    const nodes = m.scalarset("node", 7);
    const [term, most] = [m.perNode<ModelValue, number>("term", nodes, 0), m.bound("most", 0)];
    m.action(
      "Timeout",
      { i: nodes },
      (s, { i }) => s.within(most, s.get(term, i) + 1) && s.update(term, i, (n) => n + 1),
    );
    m.action("Save", (s) => nodes.every((i) => s.get(term, i) === 1) && s.set(state, "done"));
  });
  expect(stuckAfter(declare)).toBeNull();
});

test("a node that is down from the start, or in two of its parts, may restart", () => {
  const declare: Declare = (m) => {
    const [parts, state] = [
      ["disk", "agent"].map((name) => m.cell<boolean>(name, name === "disk")),
      stateOf(m),
    ];
    const crashes = m.faultBudget("crashes", 1);
    m.action("Crash", (s) => parts.reduce((next, isUp) => next.set(isUp, false), s.spend(crashes)), {
      fault: "crash",
    });
    for (const [at, isUp] of parts.entries())
      m.action(`Restart${at}`, (s) => !s.get(isUp) && s.set(isUp, true), { fault: "restart" });
    m.action("Wait", (s) => s.get(state) === "new" && s.set(state, "waiting"));
    m.action("Cancel", (s) => s.get(state) === "new" && s.set(state, "done"));
    m.action("Finish", (s) => parts.every((isUp) => s.get(isUp)) && s.set(state, "done"));
    m.final("Done", (s) => s.get(state) === "done");
    beating(m);
  };
  expect(stuckAfter(declare)).toBeNull();
});

test("the message names the actions that still run, and the limits that were raised", () => {
  const declare = job((m) => {
    const [asked, requests] = [m.cell<number>("asked", 0), m.budget("requests", 1)];
    m.action("Ask", (s) => s.spend(requests).update(asked, (n) => n + 1));
  });
  expect(explore(modelOf(declare)).violations).toMatchObject([
    {
      cannotEnd: true,
      message:
        "without a further fault, the protocol can still take Ask, but reaches no final state, even in a short search with requests raised",
    },
  ]);
});

test("the rule is off with the deadlock check, and is left open on disk", () => {
  expect(explore(modelOf(job(beating)), { deadlock: false })).toMatchObject({
    violations: [],
    mayBeStuck: false,
  });
  expect(onDisk(modelOf(job(beating)), {}, 1)).toMatchObject({ violations: [], mayBeStuck: true });
});

describe("a spec that reaches no final state without faults", () => {
  const doubtsOf = (declare: Declare): string[] => {
    takeObservations();
    expect(stuckAfter(declare)).toBeNull();
    return takeObservations().flatMap((one) => (one.type === "note" ? one.note.kind : []));
  };

  test("gets only a doubt if its final states follow another fault", () => {
    const declare: Declare = (m) => {
      const state = stateOf(m);
      beating(m);
      m.action("Break", (s) => s.set(state, "broken"), { fault: "other" });
      m.final("Broken", (s) => s.get(state) === "broken");
    };
    expect(doubtsOf(declare)).toEqual(["never-final"]);
  });

  test.each([0, 1])("may run forever if its final states need more than %d crashes", (crash) => {
    const declare: Declare = (m) => {
      const nodes = m.scalarset("node", 2);
      const isAwake = m.perNode("isAwake", nodes, false);
      m.action("Turn", { i: nodes }, (s, { i }) => s.update(isAwake, i, (was) => !was));
      const faults = m.faults(nodes, { crash });
      m.final("AllDown", (s) => nodes.every((i) => faults.isDown(s, i)));
    };
    expect(doubtsOf(declare)).toEqual([]);
  });

  test("gets a doubt if crashes are only a part of its test, or only another test passes", () => {
    const declare: Declare = (m) => {
      const nodes = m.scalarset("node", 2);
      const [isAwake, isDone] = [m.perNode("isAwake", nodes, false), m.perNode("isDone", nodes, false)];
      m.action("Turn", { i: nodes }, (s, { i }) => s.update(isAwake, i, (was) => !was));
      const faults = m.faults(nodes, { crash: 1 });
      m.final("Done", (s) => nodes.every((i) => faults.isDown(s, i) || s.get(isDone, i)));
      m.final("SomeDown", (s) => nodes.some((i) => faults.isDown(s, i)));
    };
    expect(doubtsOf(declare)).toEqual(["never-final"]);
  });

  test.each([1, 2])("gets a doubt if its test reads another variable only with %d nodes down", (count) => {
    const declare: Declare = (m) => {
      const nodes = m.scalarset("node", 2);
      const [isAwake, hasView] = [m.perNode("isAwake", nodes, false), m.cell("hasView", false)];
      m.action("Turn", { i: nodes }, (s, { i }) => s.update(isAwake, i, (was) => !was));
      const faults = m.faults(nodes, { crash: 1 });
      m.final("FailedOver", (s) => nodes.count((i) => faults.isDown(s, i)) === count && s.get(hasView));
    };
    expect(doubtsOf(declare)).toEqual(["never-final"]);
  });

  test("gets a doubt if it has no faults", () => {
    const declare: Declare = (m) => {
      const state = stateOf(m);
      beating(m);
      m.final("Done", (s) => s.get(state) === "done");
    };
    expect(doubtsOf(declare)).toEqual(["never-final"]);
  });
});

describe.each([true, false])("the spec's own restart, with final states: %s", (hasFinal) => {
  const restarting =
    (after: string): Declare =>
    (m) => {
      const nodes = m.scalarset("node", 2);
      const [state, crashes] = [
        m.perNode<never, string>("state", nodes as never, "up"),
        m.faultBudget("crashes", 2),
      ];
      const step = (name: string, from: string, to: string) =>
        m.action(
          name,
          { i: nodes },
          (s, { i }) => s.get(state, i as never) === from && s.set(state, i as never, to),
        );
      step("Finish", "up", "done");
      if (hasFinal) m.final("Done", (s) => nodes.every((i) => s.get(state, i as never) === "done"));
      else step("Again", "done", "up");
      m.action(
        "Crash",
        { i: nodes },
        (s, { i }) => s.get(state, i as never) === "up" && s.spend(crashes).set(state, i as never, "down"),
        { fault: "crash" },
      );
      m.action(
        "Restart",
        { i: nodes },
        (s, { i }) => s.set(state, i as never, s.get(state, i as never) === "down" ? after : "up"),
        { fault: "restart" },
      );
    };

  test("ends the outage of each crashed node", () => {
    expect(stuckAfter(restarting("up"))).toBeNull();
  });

  test("is a fault if it comes a second time", () => {
    expect(stuckAfter(restarting("lost"))?.toSorted()).toEqual(
      hasFinal ? ["Crash"] : ["Crash", "Crash", "Restart", "Restart"],
    );
  });
});

describe("Byzantine nodes", () => {
  const voting =
    (values: readonly string[]): Declare =>
    (m) => {
      const honest = m.scalarset("node", 3);
      const isQuorum = byzantineQuorum(honest, 1);
      const [vote, isDecided] = [m.perNode("vote", honest, ""), m.cell<boolean>("isDecided", false)];
      const hasLeft = m.perNode("hasLeft", honest, false);
      const hasQuorum = (s: Parameters<Parameters<Model["final"]>[1]>[0]) =>
        values.some((v) => isQuorum((j) => s.get(vote, j) === v));
      m.action(
        "Vote",
        { i: honest, v: values },
        (s, { i, v }) => !s.get(hasLeft, i) && s.get(vote, i) === "" && s.set(vote, i, v as ""),
      );
      // A node that has seen a quorum need not vote.
      m.action("Leave", { i: honest }, (s, { i }) => hasQuorum(s) && s.set(hasLeft, i, true as false));
      m.action("Decide", (s) => hasQuorum(s) && s.set(isDecided, true));
      m.final("Decided", (s) => s.get(isDecided));
    };

  test("may stay silent after a split vote", () => {
    expect(stuckAfter(voting(["yes", "no"]))).toEqual(["Vote", "Vote"]);
  });

  test("cannot take back a vote that an honest node has seen", () => {
    expect(stuckAfter(voting(["yes"]))).toBeNull();
  });
});

test("on random graphs, the trace is a shortest one to a state that reaches no final state", async () => {
  const STATES = 8;
  const state = fc.nat(STATES - 1);
  const graphs = fc.record({
    edges: fc.array(fc.record({ from: state, to: state, isFault: fc.nat(4).map((n) => n === 0) }), {
      minLength: 6,
      maxLength: 20,
    }),
    final: state,
  });
  const property = fc.property(graphs, ({ edges, final }) => {
    const closure = (start: number, withFaults: boolean): Map<number, number> => {
      const depths = new Map([[start, 0]]);
      for (const [at, depth] of depths)
        for (const { from, to, isFault } of edges)
          if (from === at && (withFaults || !isFault)) depths.getOrInsert(to, depth + 1);
      return depths;
    };
    const stuck = [...closure(0, true)].filter(([at]) => !closure(at, false).has(final));
    const wanted = closure(0, false).has(final) ? stuck[0]?.[1] : undefined;
    const found = stuckAfter((m) => {
      const at = m.cell<number>("at", 0);
      for (const [n, { from, to, isFault }] of edges.entries())
        m.action(`Go${n}`, (s) => s.get(at) === from && s.set(at, to), isFault ? { fault: "other" } : {});
      beating(m);
      m.final("End", (s) => s.get(at) === final);
    });
    expect(found?.length).toBe(wanted);
  });
  await fc.assert(property, { seed: 1, numRuns: seedCount(30, 2000) });
});

test("--continue finds a stuck state after a violated invariant, and leaves it open after a failed action", () => {
  const kindsWith = (declare: Declare) => {
    const masked = job((m) => [beating(m), declare(m)]);
    const { violations, mayBeStuck } = explore(modelOf(masked), { keepGoing: true });
    return [violations.map(({ kind }) => kind).sort(), mayBeStuck];
  };
  expect(kindsWith((m) => m.invariant("Never", () => false))).toContainEqual(["deadlock", "invariant"]);
  const throwing = () => {
    throw new Error("broken");
  };
  expect(kindsWith((m) => m.action("Fail", throwing))).toEqual([["action-error"], true]);
});

test("--continue gives only the deadlock its reason, also beside a violated temporal property", () => {
  const masked = job((m, state) => {
    beating(m);
    m.invariant("NeverDone", (s) => s.get(state) !== "done");
    m.fair("weak", "Finish");
    m.eventually("Ends", (s) => s.get(state) === "done");
  });
  const { violations } = explore(modelOf(masked), { keepGoing: true });
  expect(Object.fromEntries(violations.map(({ kind, cannotEnd }) => [kind, cannotEnd]))).toEqual({
    deadlock: true,
    invariant: undefined,
    temporal: undefined,
  });
});
