/** What `dscheck ci` appends to the files of GitHub's runner. */
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { reportToGithub } from "../../../src/changes/gate/reports.ts";
import type { SearchResult } from "../../../src/search/result.ts";
import { Scratch } from "../../cli/binary.ts";
import { ciRow, reportInput, result, violation } from "../../report/results.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("the summary leaves room for what the step has written there before", () => {
  const summary = join(scratch.directory, "summary.md");
  const rows = Array.from({ length: 2_000 }, (_, at) => ciRow(at, null));
  for (const before of [0, 1_000_000, 1_048_500, 2_000_000]) {
    writeFileSync(summary, "x".repeat(before));
    reportToGithub(
      rows,
      [],
      "dscheck-report",
      { end: "none ran", change: null, verdict: "not-run" },
      { GITHUB_STEP_SUMMARY: summary },
    );
    expect(statSync(summary).size).toBeLessThanOrEqual(Math.max(before, 1024 * 1024));
    expect(readFileSync(summary, "utf8").includes("# dscheck: none ran")).toBe(before < 1_048_000);
  }
});

test.each<[string, Partial<SearchResult>, boolean]>([
  ["cannot be cached", { inOrder: "TLCSet" }, true],
  [
    "walked on after a violation",
    { violations: [violation()], stopped: { by: "sample", message: "", growing: "" } },
    true,
  ],
  ["ran out of time", { verdict: "stopped", stopped: { by: "seconds", message: "", growing: "" } }, false],
])("the output says whether a failed check that %s is complete", (_, changes, isComplete) => {
  const output = scratch.write("output.txt", "");
  const row = ciRow(0, reportInput(result(changes)), { good: false });
  reportToGithub(
    [row],
    [],
    "dscheck-report",
    { end: "", change: null, verdict: "stopped" },
    { GITHUB_OUTPUT: output },
  );
  expect(readFileSync(output, "utf8")).toContain(`complete=${isComplete}\n`);
});
