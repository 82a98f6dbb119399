import { expect, test } from "vitest";
import type { SuiteRow } from "../../../src/cli/suite/suite.ts";
import { suiteEnd, suiteHeader, suiteRowLines } from "../../../src/cli/suite/suite-text.ts";
import { paintFor } from "../../../src/report/text/style.ts";

const paint = paintFor(false);

function row(changes: Partial<SuiteRow> = {}): SuiteRow {
  return {
    spec: "classic/two-phase-commit.ts",
    parameters: { nodes: 3 },
    symmetry: true,
    properties: null,
    deadlock: true,
    expect: "holds",
    verdict: "holds",
    distinct: 8891248,
    generated: 31003790,
    depth: 48,
    traceLength: null,
    seconds: 37.1,
    differences: [],
    command: "npx dscheck specs/classic/two-phase-commit.ts --set nodes=3",
    ...changes,
  };
}

test("the table of the suite has the expected text", () => {
  const rows = [
    row(),
    row({
      spec: "raft.ts",
      parameters: { nodes: 3, bug: "quorum-off-by-one" },
      symmetry: false,
      deadlock: false,
      properties: [],
      expect: "violated:ElectionSafety",
      differences: ["verdict: recorded violated:ElectionSafety, got holds", "distinct: recorded 9, got 8"],
    }),
  ];
  const lines = [
    suiteHeader(),
    ...rows.flatMap((one) => suiteRowLines(one, paint)),
    suiteEnd(rows, 3, paint),
  ];
  expect(lines).toEqual([
    "     model                                   distinct   generated steps     time",
    "ok   two-phase-commit nodes=3               8,891,248  31,003,790    48   37.1 s",
    "DIFF raft nodes=3 bug=quorum-off-by-one no-symmetry no-properties no-deadlock (violated:ElectionSafety)",
    "                                            8,891,248  31,003,790    48   37.1 s",
    "       verdict: recorded violated:ElectionSafety, got holds",
    "       distinct: recorded 9, got 8",
    "       npx dscheck specs/classic/two-phase-commit.ts --set nodes=3",
    "1 of 3 models match their recorded results, 1 different, 1 not run",
  ]);
});

test.each([
  [{ seconds: 1576 }, " 48 26:16 min"],
  [{ seconds: 3723 }, " 48 1:02:03 h"],
  [{ distinct: 2e9, generated: 3e10, depth: 100000 }, " 2,000,000,000 30,000,000,000 100000 "],
])("numbers that are wider than their columns stay apart: %j", (changes, text) => {
  expect(suiteRowLines(row(changes), paint)[0]).toContain(text);
});
