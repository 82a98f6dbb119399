/** The replay of a trace on a correct version, and the sentences about the first difference. */
import { defineSpec, type Model, type OrderedId, value } from "dscheck";
import { expect, test, vi } from "vitest";
import { withComparison } from "../../../src/check/compare/compare.ts";
import { firstDifference } from "../../../src/check/compare/first-difference.ts";
import { comparisonSentences } from "../../../src/report/difference.ts";
import { storyOf } from "../../../src/report/story.ts";
import { Stepper } from "../../../src/step/stepper.ts";
import type { TraceStep } from "../../../src/step/trace.ts";
import { traceStep } from "../../../src/step/trace-step.ts";
import { result, run } from "../../report/results.ts";

vi.mock("../../../src/load/spec-thread.ts", () => ({
  SpecThread: class {
    call = () => Promise.reject(new TypeError("broken"));
    end = () => Promise.resolve();
  },
}));

const USUAL = {
  start: 0,
  sends: 1,
  amount: 1,
  accepts: true,
  waits: false,
  isSilent: false,
  hasExtra: false,
};

function modelWith(changes: Partial<typeof USUAL>): Model {
  const p = { ...USUAL, ...changes };
  const model = (m: Model): void => {
    const nodes = m.orderedIds("node", 1);
    const account = (total: number) => value({ total, ...(p.hasExtra && { extra: total }) });
    const held = m.cell("account", account(p.start));
    const busy = m.cell("busy", false);
    const sends = m.budget("sends", p.sends);
    const net = m.network<{ type: "Add"; to: OrderedId<"node">; amount: number }>("net", nodes, {
      kind: "bag",
    });
    m.action("Send", { to: nodes }, (s, { to }) =>
      p.isSilent
        ? s.spend(sends).set(busy, true)
        : s.spend(sends).set(busy, true).send(net, { type: "Add", to, amount: p.amount }),
    );
    m.receive(
      "Add",
      net,
      "Add",
      (s, { amount }) => p.accepts && !(p.waits && s.get(busy)) && s.set(held, account(amount)),
    );
  };
  return defineSpec({ name: "account", model }).instantiate({});
}

function usualTrace(): TraceStep[] {
  const stepper = new Stepper(modelWith({}));
  const [start] = stepper.initialStates();
  const [send] = stepper.expand(start).successors;
  const [add] = stepper.expand(send.parts).successors;
  return [null, send, add].map((made, at) => traceStep(stepper, at, made, made?.parts ?? start));
}

test.each([
  [{ amount: 2 }, 1, "That version sends Add {amount: 2} to n1; this one sends Add {amount: 1} to n1."],
  [{ isSilent: true }, 1, "This version sends Add {amount: 1} to n1; that one does not."],
  [
    { waits: true },
    2,
    "That version cannot take this step, but could if busy were still false instead of true.",
  ],
  [{ accepts: false, hasExtra: true, sends: 2 }, 2, "That version cannot take this step."],
])("a version with %o differs at step %i", (changes, step, sentence) => {
  const trace = usualTrace();
  const difference = firstDifference(modelWith(changes), trace)!;
  expect(difference.step).toBe(step);
  expect(comparisonSentences({ version: "the repair", ...difference }, trace).slice(1)).toEqual([sentence]);
});

test.each([{}, { hasExtra: true }, { sends: 0 }, { start: 5 }])(
  "a version with %o names no step",
  (changes) => {
    expect(firstDifference(modelWith(changes), usualTrace())).toBeNull();
  },
);

test("m.reduces is false if the reduction is unsound, or was off in the failing spec", () => {
  let answers: boolean[] = [];
  const model = (m: Model): void => {
    answers = [m.reduces("a", true), m.reduces("b", false), m.reduces("c", true)];
    const on = m.cell("on", false);
    m.action("Switch", {}, (s) => s.set(on, true));
  };
  defineSpec({ name: "reduced", model }).instantiate({}, ["c"]);
  expect(answers).toEqual([true, false, false]);
});

test("an internal error of the comparison is reported, and the verdict stays", async () => {
  const failure = {
    kind: "invariant",
    property: "Empty",
    instance: "",
    message: "",
    location: null,
  } as const;
  const found = result({ verdict: "violated", violations: [{ ...failure, reads: [], trace: usualTrace() }] });
  const compared = await withComparison(run(), found, {
    name: "the base",
    path: "base.ts",
    options: {},
    varied: [],
  });
  expect(compared).toMatchObject(found);
  expect(storyOf(compared.violations[0], run())).toEqual([
    "The comparison with another version failed: broken. This is a bug in dscheck; please report it.",
  ]);
});

test("no value is proposed with which the earlier steps would have been impossible", () => {
  const leading = (isCareful: boolean): Model =>
    defineSpec({
      name: "leading",
      model(m) {
        const term = m.cell("term", 0);
        const leads = m.cell("leads", false);
        const changed = m.cell("changed", false);
        m.action("Timeout", (s) => s.get(term) === 0 && s.set(term, 1));
        m.action("Lead", (s) => s.get(term) === 1 && !s.get(leads) && s.set(leads, true));
        m.action("Change", (s) => s.get(leads) && (!isCareful || s.get(term) === 0) && s.set(changed, true));
      },
    }).instantiate({});
  const stepper = new Stepper(leading(false));
  let [parts] = stepper.initialStates();
  const trace = [traceStep(stepper, 0, null, parts)];
  for (const step of [1, 2, 3]) {
    const [made] = stepper.expand(parts).successors;
    parts = made.parts;
    trace.push(traceStep(stepper, step, made, parts));
  }
  expect(firstDifference(leading(true), trace)).toEqual({ step: 3, effects: [] });
});
