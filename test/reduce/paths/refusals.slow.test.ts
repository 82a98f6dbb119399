/** The search by paths objects to each feature that it does not accept, and to each spec that breaks a condition of a lemma. */
import { List, Record, Set } from "immutable";
import { describe, expect, test } from "vitest";
import { splitModel } from "../../../src/engine/split/split-model.ts";
import { anyOf, assert, type Model, register } from "../../../src/index.ts";
import { modelOf, type TestOptions } from "../../support/engine.ts";
import { byPaths } from "./by-paths.ts";
import { twoNodes } from "./situations/situation.ts";

type Declare = (m: Model, declared: ReturnType<typeof twoNodes>) => void;
type Refusal = readonly [title: string, objection: string, declare: Declare];

/** Adds declarations to a spec that the search accepts. */
function modelWith(declare: Declare): Model {
  return modelOf((m) => {
    const declared = twoNodes(m, "fifo");
    declared.move("Start", declared.a, [0, 1]);
    declare(m, declared);
  });
}

function resultWith(declare: Declare, options: TestOptions = {}): unknown {
  return byPaths(modelWith(declare), options);
}

function testEach(refusals: readonly Refusal[]): void {
  test.for(refusals)("%s", ([, objection, declare]) => expect(resultWith(declare)).toEqual(objection));
}

function upTo(count: number): number[] {
  return Array.from({ length: count }, (_, at) => at);
}

test("the spec to which the refusals add is accepted", () => {
  expect(resultWith(() => {})).toMatchObject({ violations: [], paths: { done: 1, waiting: 0 } });
});

test("a cell that counts is refused early, because its update may be repeated", () => {
  const declare: Declare = (m, { nodes, at }) => {
    const [count, tickets] = [m.cell("count", 0), m.budget("tickets", 2)];
    m.action(
      "Draw",
      { i: nodes },
      (s, { i }) => s.get(at, i) === 1 && s.spend(tickets).update(count, (n) => n + 1),
    );
  };
  expect(resultWith(declare)).toBe("the cells have over 300 values in one case");
});

describe("features", () => {
  const withFault =
    (fault: string): Declare =>
    (m, { nodes }) => {
      const disk = m.perNode("disk", nodes, 0, { persistent: true });
      m.action("Write", { i: nodes }, (s, { i }) => s.set(disk, i, 1));
      m.faults(nodes, { [fault]: 1 });
    };
  testEach([
    [
      "detectedCorruption",
      "the spec has a fault that stops a node or cuts a link",
      withFault("detectedCorruption"),
    ],
    ["corruption", "the spec has the fault CopyDisk", withFault("corruption")],
    ["disconnect", "the spec has the fault Disconnect", withFault("disconnect")],
    ["m.linearizable", "the spec has m.linearizable", (m) => m.linearizable("Linearizable", register(0))],
    ["m.startAfter", "the spec has m.startAfter", (m) => m.startAfter(["Start"])],
    [
      "m.change",
      "the spec has an m.change of at",
      (m, { at }) => m.change(at, (n, more: number) => n + more),
    ],
    [
      "sees",
      "the spec has the option sees",
      (m) => m.stepProperty("Seeing", () => true, { sees: { Start: [] }, stuttering: true }),
    ],
    [
      "too many step properties",
      "the spec has over 31 step properties",
      (m) => {
        for (const n of upTo(32)) m.stepProperty(`Step${n}`, () => true);
      },
    ],
    [
      "too many initial states",
      "the spec has over 200 initial states",
      (m) => m.cell("first", anyOf(upTo(201))),
    ],
    [
      "an initial state outside a constraint",
      "a constraint excludes an initial state",
      (m) => {
        const first = m.cell("first", anyOf([0, 1]));
        m.constraint("Zero", (s) => s.get(first) === 0);
      },
    ],
  ]);
});

test("a split variable", () => {
  const model = modelWith((m) => {
    const pending = m.cell("pending", Set([1, 2]));
    m.action("Take", { n: pending }, (s, { n }) => s.update(pending, (all) => all.delete(n)));
  });
  const { ordinal } = model.variables.find(({ name }) => name === "pending")!;
  const split = splitModel(model, { [ordinal]: { by: "member", isMap: false, buckets: [[]] } });
  expect(byPaths(split)).toBe("the spec has a split variable");
});

describe("lemma 1: no function reads a network", () => {
  const objection = "the spec reads the network net";
  testEach([
    [
      "an action",
      objection,
      (m, { a, b, net }) => m.action("Idle", (s) => s.channel(net, a, b).isEmpty() && s),
    ],
    ["an invariant", objection, (m, { a, net }) => m.invariant("Quiet", (s) => s.mailbox(net, a).isEmpty())],
    ["a constraint", objection, (m, { a, net }) => m.constraint("Quiet", (s) => s.mailbox(net, a).isEmpty())],
  ]);

  test("nor the budget of its losses", () => {
    const declare: Declare = (m, { nodes }) => {
      const loss = m.faultBudget("loss", 1);
      m.network("lossy", nodes, { kind: "bag", loss });
      m.invariant("NoLoss", (s) => s.left(loss) === 1);
    };
    expect(resultWith(declare)).toBe("the spec reads the budget loss, which a network spends");
  });
});

describe("lemma 2: steps are local", () => {
  testEach([
    [
      "a step reads two nodes",
      "Peek involves more than one node",
      (m, { a, b, at }) => m.action("Peek", (s) => s.set(at, b, s.get(at, a))),
    ],
    [
      "a step writes two nodes",
      "Reset involves more than one node",
      (m, { a, b, at }) => m.action("Reset", (s) => s.set(at, a, 0).set(at, b, 0)),
    ],
    [
      "a handler writes its sender",
      "OnPoke involves more than one node",
      (m, { a, b, at, net, message, move }) => {
        move("Poke", a, [1, 2], (s) => s.send(net, message("Poke", b)));
        m.receive("OnPoke", net, "Poke", (s, { from }) => s.set(at, from, 3));
      },
    ],
    [
      "the clocks tick together",
      "Tick involves more than one node",
      (m, { nodes }) => m.clock(nodes, { ticks: 1 }),
    ],
    [
      "a step spends 2",
      "Both spends more than 1 in one step",
      (m) => {
        const tries = m.budget("tries", 2);
        m.action("Both", (s) => s.spend(tries, 2));
      },
    ],
    [
      "a step spends two budgets",
      "Both spends more than 1 in one step",
      (m) => {
        const [one, other] = [m.budget("one", 1), m.budget("other", 1)];
        m.action("Both", (s) => s.spend(one).spend(other));
      },
    ],
    [
      "a variable changes the type of its record",
      "entry holds values of different types",
      (m, { nodes, a }) => {
        const entry = m.perNode<typeof a, unknown>("entry", nodes, Record({ added: 0 }, "Add")());
        const removal = Record({ removed: 0 }, "Remove")();
        m.action("Remove", (s) => s.set(entry, a, removal));
      },
    ],
  ]);
});

describe("lemmas 3 and 5: cases and graphs are finite", () => {
  /** Declares a handler for a message that is sent once. */
  const once = (
    m: Model,
    { a, b, net, message, move }: Parameters<Declare>[1],
    run: Parameters<typeof move>[3],
  ) => {
    move("Send", a, [1, 2], (s) => s.send(net, message("Once", b)));
    m.receive("OnOnce", net, "Once", (s) => run!(s));
  };
  testEach([
    [
      "too many spends",
      "a behaviour may spend budgets over 30 times",
      (m) => {
        const tries = m.budget("tries", 31);
        m.action("Try", (s) => s.spend(tries));
      },
    ],
    [
      "a node counts a message in a Set",
      "counts has over 1,000 values in one case",
      (m, declared) => {
        const counts = m.perNode("counts", declared.nodes, Set([0]));
        once(m, declared, (s) => s.update(counts, declared.b, (all) => all.map((n) => n + 1)));
      },
    ],
    [
      "a history is a List",
      "the history events grows whenever an event is repeated",
      (m, declared) => {
        const events = m.history("events", List<number>(), (all, event: number) => all.push(event));
        once(m, declared, (s) => s.record(events, 1));
      },
    ],
  ]);

  test("a node counts a message", () => {
    const declare: Declare = (m, declared) =>
      once(m, declared, (s) => s.update(declared.at, declared.b, (n) => n + 1));
    expect(resultWith(declare, { audit: false })).toBe("a node has over 20,000 local states in one case");
  });

  test("the results of the cases fill the workers' board", () => {
    const declare: Declare = (m) => {
      const tries = m.budget("tries", 20);
      m.action("Try", (s) => s.spend(tries));
    };
    expect(resultWith(declare, { memoryBytesMax: 2 ** 15 })).toBe("there are too many cases");
  });

  test("the local states reach --max-states", () => {
    const declare: Declare = (m, { a, move }) => {
      const tries = m.budget("tries", 1);
      move("Try", a, [1, 2], (s) => s.spend(tries));
    };
    expect(resultWith(declare, { statesMax: 2 })).toBe("its local states reached --max-states");
  });
});

describe("lemma 10: questions", () => {
  const several = "the step property Steady reads a budget or several nodes";
  /** Node `b` can reach 2 only if it receives one message twice. */
  const twice = (m: Model, { a, b, at, net, message, move }: Parameters<Declare>[1]) => {
    move("Send", a, [1, 2], (s) => s.send(net, message("Once", b)));
    m.receive("OnOnce", net, "Once", (s) => s.update(at, b, (n) => Math.min(2, n + 1)));
  };
  testEach([
    [
      "a step property reads two nodes",
      several,
      (m, { a, b, at }) => m.stepProperty("Steady", (s, t) => t.get(at, a) >= s.get(at, b)),
    ],
    [
      "a step property reads a second node only after a step",
      several,
      (m, { a, b, at }) =>
        m.stepProperty("Steady", (s, t) => t.get(at, a) === s.get(at, a) || s.get(at, b) === 0),
    ],
    [
      "a step property reads a budget",
      several,
      (m) => {
        const tries = m.budget("tries", 1);
        m.stepProperty("Steady", (s, t) => t.left(tries) <= s.left(tries));
      },
    ],
    [
      "a step property reads a history and a node",
      several,
      (m, { a, at }) => {
        const last = m.history("last", 0, (_, event: number) => event);
        m.stepProperty("Steady", (s, t) => t.get(at, a) >= s.get(last));
      },
    ],
    [
      "a step property demands a change",
      "the step property Rises fails if its node does not change",
      (m, { a, at }) => m.stepProperty("Rises", (s, t) => t.get(at, a) > s.get(at, a)),
    ],
    [
      "a goal throws",
      "there may be an error in the goal Named",
      (m, declared) => {
        twice(m, declared);
        m.reachable("Named", (s) => ["none", "once"][s.get(declared.at, declared.b)].length === 0);
      },
    ],
    [
      "a history fails an assertion",
      "the spec failed in a state that may be unreachable: history count: append failed an assertion: twice",
      (m, { a, move }) => {
        const count = m.history("count", 0, (before, more: number) => {
          assert(before === 0, "twice");
          return before + more;
        });
        move("Count", a, [1, 2], (s) => s.record(count, 1));
      },
    ],
    [
      "a violation has no real trace",
      "AtMostOnce fails on paths that have no real trace",
      (m, declared) => {
        twice(m, declared);
        m.invariant("AtMostOnce", (s) => s.get(declared.at, declared.b) < 2);
      },
    ],
    [
      "a goal has no real trace",
      "the goal Twice has paths, but no real trace",
      (m, declared) => {
        twice(m, declared);
        m.reachable("Twice", (s) => s.get(declared.at, declared.b) === 2);
      },
    ],
    [
      "an action has no real trace",
      "a step of Celebrate has paths, but no real trace",
      (m, declared) => {
        twice(m, declared);
        declared.move("Celebrate", declared.b, [2, 3]);
      },
    ],
  ]);
});

describe("the audit", () => {
  testEach([
    [
      "a written m.ignore drops a message that has an effect",
      "the test of m.ignore(net) may be false",
      (m, { a, b, at, net, message, move }) => {
        move("Ask", a, [1, 2], (s) => s.send(net, message("Ask", b)));
        move("Stand", b, [0, 1]);
        m.receive("OnAsk", net, "Ask", (s) => s.set(at, b, 2));
        m.ignore(net, at, (mine) => mine >= 1);
      },
    ],
    [
      "a written m.ignore drops a message that matters again later",
      "the test of m.ignore(net) may be false",
      (m, { a, b, at, net, message, move }) => {
        move("Ask", a, [1, 2], (s) => s.send(net, message("Ask", b)));
        move("Wake", b, [0, 1]);
        m.receive("OnAsk", net, "Ask", (s) => (s.get(at, b) === 0 ? s : s.set(at, b, 2)));
        m.ignore(net, at, (mine) => mine === 0);
      },
    ],
  ]);

  test("a spec picks the first of interchangeable ids", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const role = m.perNode("role", nodes, "follower");
      const elections = m.budget("elections", 1);
      m.action("Stand", { i: nodes }, (s, { i }) => s.spend(elections).set(role, i, "candidate"));
      m.action(
        "Lead",
        { i: nodes },
        (s, { i }) =>
          s.get(role, i) === "candidate" && nodes.toSet().first() !== i && s.set(role, i, "usurper"),
      );
      m.invariant("NoUsurper", { i: nodes }, (s, { i }) => s.get(role, i) !== "usurper");
    });
    expect(byPaths(model)).toMatch(/^the spec failed in a state that may be unreachable: .*Lead.* order/);
  });

  test("an action is impure", () => {
    let count = 0;
    const declare: Declare = (m, { b, at }) => m.action("Count", (s) => s.set(at, b, count++ % 3));
    expect(resultWith(declare)).toMatch(/^the spec failed in a state that may be unreachable: .*Count/);
  });
});
