/** The lines of messages: where they run, that none runs through a mark or lies on another, and how they end. */
import { describe, expect, test } from "vitest";
import type { TraceStep } from "../../src/engine/step/trace.ts";
import { rowOf } from "../../src/viewer/app/diagram/diagram.ts";
import { linesOf, type MessageLine } from "../../src/viewer/app/diagram/lines.ts";
import { courseOf, placesOf, ROW } from "../../src/viewer/app/diagram/places.ts";
import * as results from "../report/results.ts";
import { diagram, holding, message, NODES, START, SUBJECT, sending } from "./by-hand.ts";
import { declared, nodeNames, syntheticTrace } from "./synthetic.ts";

const [ping, other] = [message("Ping", "n1", "n2"), message("Pong", "n1", "n2")];

const lines = (
  steps: readonly TraceStep[],
  shown: readonly number[] = [...steps.keys()],
  lanes: readonly string[] = NODES,
): MessageLine[] => linesOf(steps, diagram(steps), shown, lanes);

/** `Ping received 0@1 -> 1@2`: from lane 0 in row 1 to lane 1 in row 2. */
const told = (...given: Parameters<typeof lines>): string[] =>
  lines(...given).flatMap(({ label, from, start, branches, waiting }) => [
    ...branches.map(({ fate, to, row }) => `${label.type} ${fate} ${from}@${start} -> ${to}@${row}`),
    ...waiting.map((to) => `${label.type} ${from}@${start} waits for ${to}`),
  ]);

describe("where a message goes", () => {
  test("from the lane and row of its sending to those of its receipt", () => {
    const steps = [
      START,
      sending([ping]),
      results.step(2, "Handle(n1->n2)", holding([]), { received: [ping] }),
    ];
    expect(told(steps)).toEqual(["Ping received 0@1 -> 1@2"]);
  });

  test("one that is lost ends in the row of its loss", () => {
    const lose = results.step(2, "Lose(n1->n2)", holding([]), { fault: true, received: [ping] });
    expect(told([START, sending([ping]), lose])).toEqual(["Ping lost 0@1 -> 1@2"]);
  });

  test.each([
    ["n1", "n2", 100],
    ["n1", "n3", 200],
    ["n3", "n1", 100],
  ])("the cross of one that is lost from %s to %s lies in the gap before its receiver", (from, to, x) => {
    const lost = message("Ping", from, to);
    const lose = results.step(2, "Lose", holding([]), { fault: true, lost: [lost] });
    const [line] = lines([START, sending([lost]), lose]);
    // The lanes are at 50, 150 and 250.
    expect(courseOf(line, line.branches[0], placesOf([line], 3, 100, ROW)).last).toBe(x);
  });

  test("one that its receiver throws away unread ends there, and is not lost", () => {
    const step = results.step(2, "Timeout(n2)", holding([]), { discarded: [ping], arguments: { i: "n2" } });
    expect(told([START, sending([ping]), step])).toEqual(["Ping ignored 0@1 -> 1@2"]);
    expect(told([START, sending([ping]), { ...step, discardsItself: true }])).toEqual([
      "Ping discarded 0@1 -> 1@2",
    ]);
  });

  test("one that is in flight at the end waits where it was sent", () => {
    expect(told([START, sending([ping])])).toEqual(["Ping 0@1 waits for n2"]);
  });

  test("a copy made by the network begins at the fault", () => {
    const steps = [
      START,
      sending([ping]),
      results.step(2, "Duplicate(n1->n2)", holding([ping, ping]), { fault: true, sent: [ping] }),
      results.step(3, "Handle(n1->n2)", holding([ping]), { received: [ping] }),
      results.step(4, "Handle(n1->n2)", holding([]), { received: [ping] }),
    ];
    expect(told(steps)).toEqual(["Ping received 0@1 -> 1@3", "Ping copy 0@2 -> 1@4"]);
  });

  test("one that stays in the network is received again, not copied", () => {
    const steps = [
      START,
      sending([ping]),
      results.step(2, "Handle(n1->n2)", holding([ping]), { received: [ping] }),
      results.step(3, "Handle(n1->n2)", holding([ping]), { received: [ping] }),
    ];
    expect(told(steps)).toEqual(["Ping received 0@1 -> 1@2", "Ping again 0@1 -> 1@3"]);
  });

  test("one that a later one overtakes on the same link is distinguished from one that is only slow", () => {
    const steps = [
      START,
      sending([ping]),
      results.step(2, "Send(n1)", holding([ping, other]), { sent: [other] }),
      results.step(3, "Handle(n1->n2)", holding([ping]), { received: [other] }),
      results.step(4, "Handle(n1->n2)", holding([]), { received: [ping] }),
    ];
    expect(told(steps)).toEqual(["Ping overtaken 0@1 -> 1@4", "Pong received 0@2 -> 1@3"]);
  });

  test("two messages of one step do not overtake each other", () => {
    const steps = [
      START,
      sending([ping, other]),
      results.step(2, "Handle(n1->n2)", holding([ping]), { received: [other] }),
      results.step(3, "Handle(n1->n2)", holding([]), { received: [ping] }),
    ];
    expect(told(steps).every((text) => text.includes("received"))).toBe(true);
  });

  test("one without a sender comes from the lane of the step that sent it", () => {
    const granted = { ...message("Granted", "n1", "n2"), from: null, message: { type: "Granted", to: "n2" } };
    const steps = [
      results.step(0, null, holding([], { holder: null })),
      results.step(1, "Grant(n2)", holding([granted], { holder: "n2" }), {
        sent: [granted],
        arguments: { i: "n2" },
      }),
      results.step(2, "Learn(n2)", holding([], { holder: "n2" }), { received: [granted] }),
    ];
    const variables = [...SUBJECT.declared.variables, { name: "holder", role: "cell" as const, owners: [] }];
    const drawn = diagram(steps, null, { ...SUBJECT, declared: { ...SUBJECT.declared, variables } });
    const [line] = linesOf(
      steps,
      drawn,
      [0, 1, 2],
      drawn.lanes.map(({ name }) => name),
    );
    expect(drawn.lanes.map(({ name }) => name)).toEqual(["n1", "n2", "n3", "holder"]);
    expect([line!.from, line!.branches[0]!.to]).toEqual([3, 1]);
  });
});

describe("hidden steps and lanes", () => {
  const steps = [
    START,
    sending([ping]),
    results.step(2, "Handle(n1->n2)", holding([]), { received: [ping] }),
  ];

  test("a message from a hidden step comes from between the rows; one to a hidden step is not drawn", () => {
    expect(told(steps, [0, 2])).toEqual(["Ping received 0@0.5 -> 1@1"]);
    expect(told(steps, [0, 1])).toEqual([]);
  });

  test("messages from and to hidden nodes are not drawn", () => {
    expect(told([START, sending([ping])], undefined, ["n1", "n3"])).toEqual([]);
  });
});

test("a broadcast is one line, with a branch for each receiver", () => {
  const both = ["n2", "n3"].map((to) => message("Ping", "n1", to));
  const steps = [
    START,
    sending(both),
    results.step(2, "Handle(n1->n2)", holding([both[1]!]), { received: [both[0]!] }),
    results.step(3, "Handle(n1->n3)", holding([]), { received: [both[1]!] }),
  ];
  expect(lines(steps)).toHaveLength(1);
  expect(told(steps)).toEqual(["Ping received 0@1 -> 1@2", "Ping received 0@1 -> 2@3"]);
  const fromMiddle = ["n1", "n3"].map((to) => message("Ping", "n2", to));
  expect(lines([START, sending(fromMiddle)]).map(({ side }) => side)).toEqual([-1, 1]);
});

describe.each([
  [3, 200],
  [5, 500],
  [7, 500],
])("among %i nodes and %i steps", (nodes, length) => {
  const steps = syntheticTrace(length, nodes);
  const subject = { ...SUBJECT, declared: declared(nodeNames(nodes)) };
  const drawn = diagram(steps, null, subject);
  const names = drawn.lanes.map(({ name }) => name);
  const some = [...steps.keys()].filter((at) => at % 3 !== 1);

  test.each([
    ["all steps", [...steps.keys()]],
    ["some of them", some],
  ])("no line runs through the mark of another lane: %s", (_, shown) => {
    const all = linesOf(steps, drawn, shown, names);
    expect(all.length).toBeGreaterThan(20);
    const through = all.flatMap(({ from, branches }) =>
      branches.filter(({ to, row }) => {
        const marked = names.indexOf(drawn.marks[shown[row]!]!.lane ?? "");
        return marked > Math.min(from, to) && marked < Math.max(from, to);
      }),
    );
    // Only a loss by the network itself has its mark elsewhere: on the lane of the network, which is the last.
    expect(through).toEqual([]);
  });

  test("no two waiting messages share a track", () => {
    const all = linesOf(steps, drawn, [...steps.keys()], names);
    const clashes = all.filter((line, at) =>
      all.some(
        (one, n) =>
          n < at &&
          one.from === line.from &&
          one.side === line.side &&
          one.track === line.track &&
          one.start <= line.end &&
          line.start <= one.end,
      ),
    );
    expect(clashes).toEqual([]);
  });

  test("every message starts in the row of its step", () => {
    for (const { start, branches } of linesOf(steps, drawn, some, names))
      for (const { copy } of branches) expect(start).toBe(rowOf(some, copy.sentAt));
  });
});
