/** What is written among the lanes: no text lies on another, on a mark or on a value, whatever the room. */
import { describe, expect, test } from "vitest";
import type { TraceStep } from "../../src/engine/step/trace.ts";
import { linesOf } from "../../src/viewer/app/diagram/lines.ts";
import { placesOf, ROW } from "../../src/viewer/app/diagram/places.ts";
import { type PlacedText, textsOf } from "../../src/viewer/app/diagram/texts.ts";
import * as results from "../report/results.ts";
import { diagram, holding, message, START, SUBJECT, sending } from "./by-hand.ts";
import { declared, nodeNames, syntheticTrace } from "./synthetic.ts";

const measure = (text: string): number => text.length * 7;

function texts(steps: readonly TraceStep[], nodes: number, gap: number): PlacedText[] {
  const drawn = diagram(steps, null, { ...SUBJECT, declared: declared(nodeNames(nodes)) });
  const { lanes } = drawn;
  const shown = [...steps.keys()];
  const lines = linesOf(
    steps,
    drawn,
    shown,
    lanes.map(({ name }) => name),
  );
  const places = placesOf(lines, lanes.length, gap, ROW);
  const rows = { first: 0, end: shown.length };
  return textsOf({ diagram: drawn, lines, lanes, shown, values: [], places, measure }, rows);
}

const written = (all: readonly PlacedText[]): string[] =>
  all.map(({ row, kind, text, note }) => `${row} ${kind} ${text}${note === "" ? "" : ` ${note}`}`);

describe.each([
  [3, 230],
  [5, 92],
  [7, 70],
])("%i nodes, %i pixels apart", (nodes, gap) => {
  const steps = syntheticTrace(400, nodes);
  const placed = texts(steps, nodes, gap);
  const spanOf = ({ x, anchor, text, note }: PlacedText): readonly [number, number] => {
    const width = measure(note === "" ? text : `${text} ${note}`);
    return anchor === "start" ? [x, x + width] : [x - width, x];
  };

  test("no two texts overlap", () => {
    expect(placed.length).toBeGreaterThan(200);
    const clashes = placed.filter((one, at) =>
      placed.some((other, n) => {
        if (n >= at || other.row !== one.row || other.level !== one.level) return false;
        const [[from, to], [start, end]] = [spanOf(one), spanOf(other)];
        return from < end && start < to;
      }),
    );
    expect(written(clashes)).toEqual([]);
  });

  test("all are within the picture", () => {
    const width = gap * (nodes + 1);
    const outside = placed.filter((one) => spanOf(one)[0] < -1 || spanOf(one)[1] > width + 1);
    expect(written(outside)).toEqual([]);
  });
});

test("a narrow label cuts the name of a message, and keeps its distinguishing fields", () => {
  const votes = [1, 2].map((term) => message("RequestVoteResponse", "n1", "n2", { term }));
  const steps = [
    START,
    sending(votes),
    results.step(2, "Handle(n1->n2)", holding([votes[1]!]), { received: [votes[0]!] }),
    results.step(3, "Handle(n1->n2)", holding([]), { received: [votes[1]!] }),
  ];
  expect(written(texts(steps, 3, 230))).toEqual([
    "2 message RequestVoteResponse term 1",
    "3 message RequestVoteResponse term 2",
  ]);
  expect(written(texts(steps, 3, 92))).toEqual([
    "2 message RequestVo… term 1",
    "3 message RequestVo… term 2",
  ]);
});
