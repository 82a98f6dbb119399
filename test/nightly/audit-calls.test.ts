/** The audit of the packaged specs stays cheap. One side effect that runs in them would exceed these limits. */
// Resumes at any test.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));

test.each([
  ["specs/raft.ts", 115_000, "883,455"],
  ["specs/zab.ts", 70_000, "92,088"],
])("%s with five nodes is called at most %i times", (spec, callsMax, states) => {
  const command = ["bench/calls.js", ".", spec, "--nodes", "5"];
  const output = execFileSync(process.execPath, command, { cwd: ROOT, encoding: "utf8" });
  const calls = Number(/([\d,]+) calls of the spec/.exec(output)![1].replaceAll(",", ""));
  expect(output).toContain(`${states} distinct`);
  expect(calls).toBeGreaterThan(0);
  expect(calls).toBeLessThanOrEqual(callsMax);
});
