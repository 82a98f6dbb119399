/** The replay of a trace on a correct version, and the sentences about the first difference. */
import { defineSpec, type Model, type OrderedId, value } from "dscheck";
import { expect, test, vi } from "vitest";
import { withComparison } from "../../../src/check/compare/compare.ts";
import { firstDifference } from "../../../src/check/compare/first-difference.ts";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import type { TraceStep } from "../../../src/engine/step/trace.ts";
import { traceStep } from "../../../src/engine/step/trace-step.ts";
import { comparisonSentences } from "../../../src/report/difference.ts";
import { storyOf } from "../../../src/report/story.ts";
import { result, run } from "../../report/results.ts";

vi.mock("../../../src/check/load/spec-thread.ts", () => ({
  SpecThread: class {
    call = () => Promise.reject(new TypeError("broken"));
    async [Symbol.asyncDispose](): Promise<void> {}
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

function firstSteps(model: Model, count: number): TraceStep[] {
  const stepper = new Stepper(model);
  let [parts] = stepper.initialStates();
  const trace = [traceStep(stepper, 0, null, parts)];
  for (let step = 1; step <= count; step++) {
    const [made] = stepper.expand(parts).successors;
    parts = made.parts;
    trace.push(traceStep(stepper, step, made, parts));
  }
  return trace;
}

function usualTrace(): TraceStep[] {
  return firstSteps(modelWith({}), 2);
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
  expect(firstDifference(leading(true), firstSteps(leading(false), 3))).toEqual({ step: 3, effects: [] });
});

test.each([
  ["Grant", true],
  ["Ignore", undefined],
])("an omitted write is needed only if a later step reads it: %s", (last, isNeeded) => {
  const voting = (remembers: boolean): Model =>
    defineSpec({
      name: "voting",
      model(m) {
        const [phase, voted] = ["phase", "voted"].map((name) => m.cell(name, 0));
        m.action("Vote", (s) => s.get(phase) === 0 && s.set(phase, 1).set(voted, Number(remembers)));
        m.action("Wait", (s) => s.get(phase) === 1 && s.set(phase, 2));
        m.action(
          last,
          (s) => s.get(phase) === 2 && (last === "Ignore" || s.get(voted) === 0) && s.set(phase, 3),
        );
      },
    }).instantiate({});
  const difference = firstDifference(voting(true), firstSteps(voting(false), 3))!;
  expect([difference.step, difference.omitsNeededWrite]).toEqual([1, isNeeded]);
});
