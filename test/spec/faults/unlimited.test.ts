/** Faults that may happen any number of times. */
import { Record } from "immutable";
import { expect, test } from "vitest";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import {
  defineSpec,
  type FaultAmount,
  faultBudget,
  type Model,
  type ModelValue,
  type StandardFaultName,
} from "../../../src/index.ts";
import { computesWith } from "../../../src/spec/source-facts.ts";
import { agreed, ordinary } from "../../reduce/agreement.ts";
import { lintText } from "../../sanitizer/lint/lint-text.ts";
import { notesMade } from "../../support/doubts.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;
const Server = Record({ heard: 0, isAwake: false });

function pings(fault: StandardFaultName, amount: FaultAmount): Model {
  return modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const server = m.perNode("server", nodes, Server(), { persistent: ["heard"], synced: true });
    const net = m.network<{ from: Node; to: Node }>("net", nodes, { kind: "fifo" });
    const sends = m.budget("sends", 3);
    // The read keeps `--reduce` from omitting the states that have less of this budget.
    m.invariant("Paid", (s) => s.left(sends) >= 0);
    if (fault === "clockJump") m.clock(nodes, { ticks: 1 });
    m.faults(nodes, { [fault]: amount });
    m.action(
      "Ping",
      { from: nodes, to: nodes },
      (s, { from, to }) => from !== to && s.spend(sends).send(net, { from, to }),
    );
    m.receive("Hear", net, (s, { to }) =>
      s.update(server, to, ({ heard }) => Server({ heard: heard + 1, isAwake: true })),
    );
  });
}

/** Counts the states of a model whose fault budget is refilled after each step. */
function refilledCount(model: Model): number {
  const { firstSlot, limit } = model.variables.find(({ fault }) => fault)!;
  const stepper = new Stepper(model);
  const states = new Map(stepper.initialStates().map((parts) => [stepper.keyOf(parts), parts]));
  for (const state of states.values())
    for (const { parts } of stepper.expand(state).successors) {
      const refilled = parts.with(firstSlot, limit);
      states.set(stepper.keyOf(refilled), refilled);
    }
  return states.size;
}

test.for<StandardFaultName>([
  "crash",
  "restart",
  "amnesia",
  "powerLoss",
  "detectedCorruption",
  "pause",
  "partition",
  "isolation",
  "oneWayPartition",
  "disconnect",
  "loss",
])("%s=any has the states of a budget that is always refilled, in both searches", (fault) => {
  expect(ordinary(pings(fault, "any"), { symmetry: false }).distinct).toBe(refilledCount(pings(fault, 2)));
  expect(agreed(pings(fault, "any")).bounds.map(({ name }) => name)).toEqual(["sends"]);
});

test.for<StandardFaultName>(["duplication", "corruption", "clockJump"])("%s=any is refused", (fault) => {
  expect(() => pings(fault, "any")).toThrow(new RegExp(`^${fault}=any is not possible: .* infinite`));
});

function withAny(declare: (m: Model, amount: number) => unknown, range: { max?: number } = {}): Model {
  const spec = defineSpec({
    name: "test",
    parameters: { rot: faultBudget({ default: 0, meaning: "", ...range }) },
    assumptions: [{ holds: (p) => p.rot > 0, meaning: "something rots" }],
    model: (m, p) => declare(m, p.rot),
  });
  return spec.instantiate(spec.resolve({ rot: "any" }));
}

test("a budget may have another name than its parameter, and m.hasFault knows it", () => {
  const { actions } = withAny((m, amount) => {
    if (m.hasFault("decay")) m.action("Repair", (s) => s);
    m.faultBudget("decay", amount);
  });
  expect(actions.map(({ name }) => name)).toEqual(["Repair"]);
});

test("a spec that limits the fault is refused", () => {
  expect(() => withAny((m, amount) => m.faultBudget("rot", amount), { max: 3 })).toThrow("choose 0 to 3");
  expect(() => withAny((m, amount) => m.faultBudget("rot", Math.min(amount, 3)))).toThrow(
    "rot=any is not possible",
  );
  expect(() => withAny((m, amount) => m.budget("repairs", amount))).toThrow('give a number instead of "any"');
});

test("a read of the budget is refused", () => {
  const model = withAny((m, amount) => {
    const rot = m.faultBudget("rot", amount);
    m.cell("on", false);
    m.invariant("Left", (s) => s.left(rot) > 0);
  });
  expect(() => explore(model)).toThrow("reads the budget rot with left()");
});

test("a fault that only spends its budget hides neither a stuck state nor a step property", () => {
  const model = withAny((m, amount) => {
    const rot = m.faultBudget("rot", amount);
    const count = m.cell("count", 0);
    m.action("Rot", (s) => s.spend(rot), { fault: true });
    m.stepProperty("Counted", (s, next) => next.get(count) > s.get(count));
  });
  notesMade();
  expect([explore(model).violations, notesMade()]).toMatchObject([[{ kind: "deadlock" }], ["any:Counted"]]);
});

test.for<[string, boolean]>([
  ['m.faultBudget("crashes", p.crash + p.pause)', false],
  ["m.faults(nodes, { pause: p.crash })", false],
  ["if (p.crash > 0 && p.crash + p.loss !== 0) declare({ crash: p.crash })", false],
  ["const { crash } = p; if (crash) rules.crash()", false],
  ["if (p.crash === Infinity) use()", false],
  ['const crashes = m.faultBudget("crash", 1); use(s.left(crashes) < crashes.limit)', false],
  ["use(p.crash === Infinity ? 1 : p.crash)", true],
  ['const losses = m.faultBudget("loss", 1); use(s.left(losses) < p.crash)', true],
  ["const quorum = p.crash + 1; use(votes >= quorum)", true],
  ["if (p.crash < 2) use()", true],
  ["const { crash: f = 0 } = p; use(2 * f)", true],
  ["declare({ tolerated: p.crash })", true],
  ["use(Math.min(p.crash, 2))", true],
  ['const crashes = m.faultBudget("crash", 1); use(crashes.limit - 1)', true],
])("%s computes with the amount: %s", ([code, computes]) => {
  expect(lintText(code).facts!.words.some(([word]) => word === computesWith("crash"))).toBe(computes);
});
