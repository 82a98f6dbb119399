/** The manifest of packaged models, and how a run is compared with its row. */
import { describe, expect, test } from "vitest";
import rows from "../../../specs/manifest.ts";
import type { RecordedCheck } from "../../../src/changes/gate/config.ts";
import { commandOf, differencesOf, sameChecks } from "../../../src/cli/suite/suite.ts";
import { checkReport } from "../../../src/report/formats/json.ts";
import { result, run, step, violation } from "../../report/results.ts";
import { dscheck } from "../binary.ts";

const ROW: RecordedCheck = {
  spec: "raft.ts",
  parameters: { nodes: 3, bug: "none" },
  counts: { distinct: 89012, generated: 1234567, depth: 14 },
  source: "by hand",
};

test("every row of the manifest says where its numbers come from", () => {
  for (const row of rows) expect(row.source, row.spec).not.toBe("");
});

test("a row becomes the command that checks it", () => {
  const command = (row: Partial<RecordedCheck>): string => commandOf({ ...ROW, ...row }, {});
  expect(command({ symmetry: false, deadlock: false, properties: ["A", "B"] })).toMatch(
    / --set nodes=3 --set bug=none --property A --property B --no-symmetry --no-deadlock --expect holds$/,
  );
  expect(command({ properties: [] })).toContain(" --no-properties ");
});

test("rows share a run only if they differ in nothing but their records", () => {
  const changes: Partial<RecordedCheck>[] = [
    {},
    { spec: "zab.ts" },
    { parameters: { nodes: 2, bug: "none" } },
    { faults: { loss: 1 } },
    { symmetry: false },
    { properties: [] },
    { expect: "deadlock" },
    { expect: "holds", counts: { distinct: 1 }, source: "another" },
  ];
  const groups = sameChecks(changes.map((change) => ({ ...ROW, ...change })));
  expect(groups).toEqual([[0, 7], [1], [2], [3], [4], [5], [6]]);
});

test("rows that share a run are all reported, in their order", () => {
  const { stdout } = dscheck(["suite", "etcd-check-quorum"]);
  expect(stdout.match(/\d+(?= +\d+ +\d+ +[\d.]+ s$)/gm)).toEqual(["4", "17", "4", "17"]);
  expect(stdout).toMatch(/\n4 of 4 models match their recorded results\n$/);
});

describe("a report that differs from its row", () => {
  const ending = { exitCode: 0, error: null, expected: { outcome: "holds", met: true } };
  const report = checkReport(run(), result(), ending, false);

  test("in nothing", () => expect(differencesOf(ROW, report)).toEqual([]));

  test("in its counts", () =>
    expect(
      differencesOf({ ...ROW, counts: { distinct: 1, generated: 2, depth: 3, traceLength: 4 } }, report),
    ).toEqual([
      "distinct: recorded 1, got 89012",
      "generated: recorded 2, got 1234567",
      "depth: recorded 3, got 14",
      "trace length: recorded 4, got none",
    ]));

  test("in its verdict and trace", () => {
    const trace = [step(0, null, {}), step(1, "A", {})];
    const violated = checkReport(
      run(),
      result({
        verdict: "violated",
        violations: [violation({ property: "Other", trace: [] }), violation({ trace })],
      }),
      { ...ending, expected: { outcome: "violated:ElectionSafety", met: true } },
      false,
    );
    const row = { ...ROW, expect: "violated:ElectionSafety", counts: { traceLength: 2 } };
    expect(differencesOf(row, violated)).toEqual(["trace length: recorded 2, got 1"]);
    expect(differencesOf(row, { ...violated, expected: { outcome: "", met: false } })[0]).toBe(
      "verdict: recorded violated:ElectionSafety, got violated",
    );
  });

  test("in numbers that are not recorded, which is no difference", () =>
    expect(differencesOf({ ...ROW, counts: {} }, report)).toEqual([]));

  test("because it is an error", () =>
    expect(
      differencesOf(ROW, {
        ...report,
        error: { code: 151, message: "no such property", action: null, location: null },
      }),
    ).toEqual(["error 151: no such property"]));
});

// .ci/run has a sample of the small rows, with one worker each.
test("rows of specs with a word in their name are as recorded, with two workers each", {
  tags: "costly",
  timeout: 600_000,
}, () => {
  const { code, stdout, stderr } = dscheck(["suite", "classic", "two-phase", "--workers", "2"]);
  expect(stderr).toBe("");
  expect(stdout).toMatch(/^ok +two-phase-commit nodes=3 no-symmetry +288 +1,146 +10 /m);
  expect(stdout).not.toMatch(/^DIFF/m);
  expect(stdout).toMatch(/\n5 of 5 models match their recorded results\n$/);
  expect(code).toBe(0);
});
