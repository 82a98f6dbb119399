/** The first step that differs, if two versions of a spec differ only in what a step does to the network. */
import { defineSpec, type Model, type OrderedId } from "dscheck";
import { expect, test } from "vitest";
import { firstDifference } from "../../../src/check/compare/first-difference.ts";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import { traceStep } from "../../../src/engine/step/trace-step.ts";
import { comparisonSentences } from "../../../src/report/difference.ts";

type Node = OrderedId<"node">;
type Message = { type: "Data" | "Commit"; from: Node; to: Node; term?: number };

const USUAL = { kind: "fifo" as "fifo" | "bag", swaps: false, clears: false, hasTerm: true };
type Changes = Partial<typeof USUAL>;

/** n1 sends two messages to itself, pauses, and receives them. */
function modelWith(changes: Changes): Model {
  const p = { ...USUAL, ...changes };
  const model = (m: Model): void => {
    const nodes = m.orderedIds("node", 1);
    const net = m.network<Message>("net", nodes, { kind: p.kind });
    const phase = m.cell("phase", 0);
    const term = m.cell("term", 0);
    m.action("Write", { i: nodes }, (s, { i }) => {
      const data: Message = { type: "Data", from: i, to: i, ...(p.hasTerm && { term: 1 }) };
      const commit: Message = { type: "Commit", from: i, to: i };
      const [first, second] = p.swaps ? [commit, data] : [data, commit];
      return s.get(phase) === 0 && s.set(phase, 1).send(net, first).send(net, second);
    });
    m.action("Pause", { i: nodes }, (s, { i }) => {
      return s.get(phase) === 1 && (p.clears ? s.clear(net, i, i) : s).set(phase, 2);
    });
    m.receive("Store", net, "Data", (s, data) => s.get(phase) === 2 && s.set(term, data.term ?? 0));
    m.receive("Commit", net, "Commit", (s) => s.get(phase) === 2 && s);
  };
  return defineSpec({ name: "link", model }).instantiate({});
}

/** Returns the number of the first step that differs, and the sentence about its effect. */
function differenceOf(failing: Changes, correct: Changes, length = 3): [number, string] | null {
  const stepper = new Stepper(modelWith(failing));
  let [parts] = stepper.initialStates();
  const trace = [traceStep(stepper, 0, null, parts)];
  for (let step = 1; step <= length; step++) {
    const [made] = stepper.expand(parts).successors;
    parts = made.parts;
    trace.push(traceStep(stepper, step, made, parts));
  }
  const difference = firstDifference(modelWith(correct), trace);
  return difference && [difference.step, comparisonSentences({ version: "it", ...difference }, trace)[1]];
}

test("two swapped sends differ on a FIFO link, but not in a bag", () => {
  expect(differenceOf({ swaps: true }, {})).toEqual([
    1,
    "That version sends Data {term: 1} to n1 before Commit; this one sends them in the opposite order.",
  ]);
  expect(differenceOf({ kind: "bag", swaps: true }, { kind: "bag" })).toBeNull();
});

test("a step differs if only one version removes a message", () => {
  const removal = "removes Data {term: 1}, on its way to n1, from net";
  expect(differenceOf({}, { clears: true })).toEqual([2, `That version ${removal}; this one does not.`]);
  expect(differenceOf({ clears: true }, {}, 2)).toEqual([2, `This version ${removal}; that one does not.`]);
});

test("the step that omits a field of a message differs, and not the step that receives it", () => {
  expect(differenceOf({ hasTerm: false }, {})).toEqual([
    1,
    "That version sends Data {term: 1} to n1; this one sends Data to n1.",
  ]);
});
