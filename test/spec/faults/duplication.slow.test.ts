/** Duplicates on the networks that merge equal sends. */
import { describe, expect, test } from "vitest";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import type { FaultAmount, Model, ModelValue } from "../../../src/index.ts";
import type { NetworkKind } from "../../../src/spec/networks.ts";
import { ALL_STEPS, expectSameFindings, skipping } from "../../engine/idle/compare.ts";
import { agreed, ordinary, tracedIn } from "../../reduce/agreement.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;

const COUNT_MAX = 4;

/** One of two nodes sends its vote twice in one step, and the other counts the arrivals. */
function declareCounter(m: Model, kind: NetworkKind) {
  const nodes = m.scalarset("node", 2);
  const count = m.perNode("count", nodes, 0);
  const net = m.network<{ from: Node; to: Node }>("net", nodes, { kind });
  const votes = m.budget("votes", 1);
  m.action(
    "Vote",
    { from: nodes, to: nodes },
    (s, { from, to }) => from !== to && s.spend(votes).send(net, { from, to }, { from, to }),
  );
  m.receive("Count", net, (s, { to }) => s.update(count, to, (n) => Math.min(n + 1, COUNT_MAX)));
  for (let limit = 1; limit < COUNT_MAX; limit++)
    m.invariant(`AtMost${limit}`, { i: nodes }, (s, { i }) => s.get(count, i) <= limit);
  // The read keeps `--reduce` from omitting the states that have less of this budget.
  m.invariant("Paid", (s) => s.left(votes) >= 0);
  return { nodes, net };
}

function counter(kind: NetworkKind, duplication: FaultAmount): Model {
  return modelOf((m) => void m.faults(declareCounter(m, kind).nodes, { duplication }));
}

describe.each<NetworkKind>(["set", "fifo-no-repeat"])("on a %s network", (kind) => {
  test.each<[FaultAmount, string[]]>([
    [0, []],
    [1, ["AtMost1"]],
    [2, ["AtMost1", "AtMost2"]],
    ["any", ["AtMost1", "AtMost2", "AtMost3"]],
  ])("each of %s duplicates is one more delivery, in both searches", (duplication, violated) => {
    expect(tracedIn(ordinary(counter(kind, duplication)))).toEqual(violated);
    expect(tracedIn(agreed(counter(kind, duplication)))).toEqual(violated);
  });

  test("any number of duplicates gives finitely many states", () => {
    // Besides the initial state: a count from 0 to 4 with one or two copies, and a count from 1 to 4 with none.
    expect(ordinary(counter(kind, "any")).distinct).toBe(1 + 5 * 2 + 4);
  });

  test("a loss takes only one of two copies, and a send takes none", () => {
    const model = modelOf((m) => {
      const { nodes, net } = declareCounter(m, kind);
      m.action("Again", { from: nodes, to: nodes }, (s, { from, to }) =>
        s.mailbox(net, to).isEmpty() ? undefined : from !== to && s.send(net, { from, to }),
      );
      m.faults(nodes, { duplication: 1, loss: 1 });
    });
    const stepper = new Stepper(model);
    const after = (steps: readonly string[]) =>
      steps.reduce(
        (state, name) =>
          stepper.expand(state).successors.find(({ instance }) => instance.action.name === name)!.parts,
        stepper.initialStates()[0],
      );
    const canCount = (...steps: string[]) =>
      stepper.expand(after(steps)).successors.some(({ instance }) => instance.action.name === "Count");
    expect(canCount("Vote", "Duplicate", "Again", "Count")).toBe(true);
    expect(canCount("Vote", "Duplicate", "Again", "Count", "Count")).toBe(false);
    expect(canCount("Vote", "Duplicate", "Lose")).toBe(true);
    expect(canCount("Vote", "Duplicate", "Lose", "Count")).toBe(false);
  });

  test("a bag that is declared later keeps the action name that stored scenarios have", () => {
    const { actions } = modelOf((m) => {
      const { nodes } = declareCounter(m, kind);
      m.network("later", nodes, { kind: "bag" });
      m.faults(nodes, { duplication: 1 });
    });
    const named = actions.flatMap(({ name, transport }) =>
      transport ? [[name, transport.network.name]] : [],
    );
    expect(named).toEqual([
      ["Duplicate", "later"],
      ["Duplicate net", "net"],
    ]);
  });
});

test.each<FaultAmount>([2, "any"])("--skip-idle keeps the findings of %s duplicates on a set", (amount) => {
  const found = skipping(counter("set", amount));
  if (typeof found === "string") throw new Error(found);
  expectSameFindings(found, explore(counter("set", amount), ALL_STEPS));
});

test("--skip-idle objects if a property reads the budget of the duplicates on a set", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 1);
    const duplication = m.faultBudget("duplication", 2);
    const net = m.network<{ to: Node }>("net", nodes, { kind: "set", duplication });
    m.initial((s) =>
      s.send(
        net,
        nodes.map((to) => ({ to })),
      ),
    );
    m.receive("Take", net, (s) => s);
    // The second duplicate needs the idle delivery of a copy.
    m.invariant("OneIsLeft", (s) => s.left(duplication) > 0);
  });
  expect(tracedIn(ordinary(model))).toEqual(["OneIsLeft"]);
  expect(skipping(model)).toContain("invariant OneIsLeft reads the duplication budget");
});
