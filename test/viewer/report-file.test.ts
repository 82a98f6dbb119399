/** A JSON report as the page opens it: the same trace as the one that the run itself showed. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Itf } from "../../src/engine/step/trace.ts";
import { errorReport } from "../../src/report/formats/failed-run.ts";
import { checkReport } from "../../src/report/formats/json.ts";
import { changedByPath } from "../../src/report/formats/json-step.ts";
import { ReportFileError, snapshotOfReport, stateAfter } from "../../src/viewer/app/report-file.ts";
import * as results from "../report/results.ts";
import { syntheticInput, syntheticTrace, withEnding } from "./synthetic.ts";

const ENDING = { exitCode: 12, error: null, expected: null };

const byText = (a: unknown, b: unknown): number => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1);
const key = fc.oneof(fc.constantFrom("n1", "n2", "n10", "a b", "true"), fc.integer({ min: 0, max: 12 }));

/** Values as ITF has them: sets and maps sorted, and without equal members. */
const { value } = fc.letrec<{ value: Itf }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3, depthSize: "small" },
    fc.constantFrom<Itf>(null, true, 0, 1, 2, "n1", "leader"),
    fc.array(tie("value"), { maxLength: 5 }),
    fc.uniqueArray(key, { maxLength: 4 }).map((members): Itf => ({ "#set": [...members].sort(byText) })),
    fc
      .uniqueArray(fc.tuple(key, tie("value")), { maxLength: 4, selector: ([one]) => one })
      .map((entries): Itf => ({ "#map": [...entries].sort(byText) as Itf[] })),
    fc.record({ log: tie("value"), logs: tie("value"), "odd name": tie("value") }),
  ),
}));

test("applying a step's changes to the state before gives the state after", async () => {
  const state = fc.record({ server: value, "server two": value });
  await fc.assert(
    fc.property(state, state, (before, after) => {
      expect(stateAfter(before, changedByPath(before, after, []), new Map())).toEqual(after);
    }),
    { numRuns: 2000 },
  );
});

test("a trace survives the round trip through a JSON report", () => {
  const input = syntheticInput([200], 5);
  const run = { ...input.run, networks: ["net"] };
  const text = JSON.stringify(checkReport(run, input.result, ENDING, false));
  const { subject, traces } = snapshotOfReport(text);
  expect(traces[0]!.steps.map(({ state }) => state)).toEqual(
    syntheticTrace(200, 5).map(({ state }) => state),
  );
  expect([subject.networks, subject.budgets, subject.verdict]).toEqual([["net"], ["faults"], "violated"]);
  expect(traces[0]!.title).toMatch(/^Invariant ElectionSafety is violated after 200 steps/);
});

test("the loop of a trace survives that round trip too", () => {
  const input = withEnding(syntheticInput([20], 3), 12);
  const text = JSON.stringify(checkReport(input.run, input.result, ENDING, false));
  expect(snapshotOfReport(text).traces[0]!.failure!.ending).toEqual(input.result.violations[0]!.ending);
});

describe("a file that is no report is refused in one line", () => {
  const message = (text: string): string => {
    try {
      snapshotOfReport(text);
      return "";
    } catch (error) {
      expect(error).toBeInstanceOf(ReportFileError);
      return (error as Error).message;
    }
  };

  test.each([
    ["<html>", "the file is not valid JSON"],
    ["[]", "the file is not a report"],
    ['{"dscheck": "1", "overridden": []}', "the file describes a replay"],
    ["null", "the file is not a report"],
    [
      '{"dscheck": "1", "violations": [], "schemaVersion": 3}',
      "the report has schemaVersion 3; expected 1 or 2",
    ],
    [
      '{"dscheck": "1", "violations": [], "schemaVersion": 1, "error": null}',
      "an older version of dscheck wrote this report",
    ],
  ])("%s", (text, said) => {
    expect(message(text)).toContain(said);
  });

  test("the report of a run that never began", () => {
    const error = { code: 150, message: "specs/none.ts does not exist", action: null, location: null };
    expect(message(JSON.stringify(errorReport("1.2.3", error)))).toContain("specs/none.ts does not exist");
  });
});

test("a run without a counterexample shows its verdict", () => {
  const text = JSON.stringify(checkReport(results.run(), results.result(), ENDING, false));
  expect(snapshotOfReport(text).traces).toEqual([
    { title: expect.stringMatching(/^HOLDS: /), steps: [], failure: null },
  ]);
});
