/** What `dscheck ci` appends to the files of GitHub's runner. */
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { reportToGithub } from "../../src/cli/ci/ci-reports.ts";
import { ciRow } from "../report/results.ts";
import { Scratch } from "./binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("the summary leaves room for what the step has written there before", () => {
  const summary = join(scratch.directory, "summary.md");
  const rows = Array.from({ length: 2_000 }, (_, at) => ciRow(at, null));
  for (const before of [0, 1_000_000, 1_048_500, 2_000_000]) {
    writeFileSync(summary, "x".repeat(before));
    reportToGithub(rows, [], "dscheck-report", "none ran", { GITHUB_STEP_SUMMARY: summary });
    expect(statSync(summary).size).toBeLessThanOrEqual(Math.max(before, 1024 * 1024));
    expect(readFileSync(summary, "utf8").includes("# dscheck: none ran")).toBe(before < 1_048_000);
  }
});
