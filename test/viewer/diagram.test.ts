/** The space-time diagram: lanes, marks, and what is left of them when steps or lanes are hidden. */

import { expect, test } from "vitest";
import type { TraceStep } from "../../src/engine/step/trace.ts";
import type { FaultKind } from "../../src/spec/faults/kinds.ts";
import { type Diagram, downRows, rowOf, shownSteps } from "../../src/viewer/app/diagram/diagram.ts";
import * as results from "../report/results.ts";
import { diagram, FAILURE, holding, message, START, sending } from "./by-hand.ts";
import { syntheticTrace } from "./synthetic.ts";

const ping = message("Ping", "n1", "n2");

const look = (action: string, changes: Partial<TraceStep> = {}): Diagram["marks"][number] => {
  const step = results.step(1, action, holding([], { server: { "#map": [["n2", 1]] } }), changes);
  const start = results.step(0, null, holding([], { server: { "#map": [["n2", 0]] } }));
  return diagram([start, step]).marks[1]!;
};

test("a step is drawn at the node that it names, else at the one whose part it changed", () => {
  expect(look("Timeout(n3)", { arguments: { i: "n3" } })).toMatchObject({ look: "local", lane: "n3" });
  expect(look("Tick")).toMatchObject({ look: "local", lane: "n2" });
});

test("a delivery is drawn at the receiver, and concerns the sender too", () => {
  const mark = look("Handle(n1->n2)", { received: [ping] });
  expect(mark).toMatchObject({ look: "delivery", lane: "n2" });
  expect([...mark.concerns].sort()).toEqual(["n1", "n2"]);
});

test("faults have shapes by their kind; what the network does is on a lane of its own", () => {
  const fault = (faultKind: FaultKind) =>
    look("Fault(n1)", { fault: true, faultKind, arguments: { i: "n1" } }).look;
  expect((["crash", "restart", "partition", "heal", "other"] as const).map(fault)).toEqual([
    "crash",
    "restart",
    "partition",
    "heal",
    "fault",
  ]);
  const lose = results.step(2, "Lose(n1->n2)", holding([]), { fault: true, received: [ping] });
  expect(diagram([START, sending([ping]), lose]).marks[2]).toMatchObject({ look: "fault", lane: "network" });
});

test("a node is down from its crash to its restart, or to the end", () => {
  const at = (step: number, faultKind: FaultKind, n: number): TraceStep =>
    results.step(step, `${faultKind}(n2)`, holding([], { server: { "#map": [["n2", n]] } }), {
      fault: true,
      faultKind,
      arguments: { i: "n2" },
    });
  const steps = [START, at(1, "crash", 1), at(2, "restart", 2), at(3, "crash", 3)];
  expect(downRows(diagram(steps), [0, 1, 2, 3], "n2")).toEqual([
    { start: 1, end: 2 },
    { start: 3, end: 4 },
  ]);
});

test("hiding a node hides the steps that concern it alone; the first and the last step always show", () => {
  const trace = syntheticTrace(60, 3);
  const drawn = diagram(trace);
  const shown = shownSteps(trace, drawn, { hiddenLanes: new Set(["n1"]), causeOnly: false });
  const concern = (at: number): string[] => [...drawn.marks[at]!.concerns];
  const hidden = [...trace.keys()].filter((at) => !shown.includes(at));
  expect(hidden.length).toBeGreaterThan(0);
  expect(hidden.every((at) => concern(at).join() === "n1")).toBe(true);
  expect([shown[0], shown.at(-1)]).toEqual([0, trace.length - 1]);
});

test("the key steps of a lasso include its whole loop", () => {
  const trace = syntheticTrace(8, 3).map((step) => ({ ...step, relevant: step.step === 2 }));
  const drawn = diagram(trace, { ...FAILURE, kind: "temporal", ending: { loopTo: 4, fair: [] } });
  expect(shownSteps(trace, drawn, { hiddenLanes: new Set(), causeOnly: true })).toEqual([0, 2, 5, 6, 7, 8]);
});

test("the row of a hidden position lies between those around it", () => {
  expect([0, 3, 7, 8].map((position) => rowOf([0, 3, 7], position))).toEqual([0, 1, 2, 2.5]);
  expect(rowOf([0, 3, 7], 4)).toBe(1.5);
});
