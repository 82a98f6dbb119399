/**
 * A test cannot make glibc lose a wake-up. These tests show that each process gives the thread pool the jobs that would end
 * such a wait, while another thread loads the spec.
 */
// @module-tag costly
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, test } from "vitest";
import { BINARY, cleanEnvironment, ROOT, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SLOW_SPEC = scratch.write(
  "slow.ts",
  specText({
    before: "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500);",
    model: 'm.reachable("On", (s) => s.get(on));',
  }),
);

/** Writes the name of its program to the file in JOBS, for each job that only wakes the pool. */
const PROBE = scratch.write(
  "probe.cjs",
  `const fs = require("node:fs");
const { access } = fs;
fs.access = (path, done) => {
  if (path === process.execPath) fs.appendFileSync(process.env.JOBS, require("node:path").basename(process.argv[1]) + "\\n");
  access(path, done);
};
require("node:module").syncBuiltinESMExports();`,
);

/** Runs Node.js with the probe, and returns the lines that the probe and the program have written. */
function jobsOf(words: readonly string[]): string[] {
  const JOBS = scratch.write("jobs.txt", "");
  const env = { ...cleanEnvironment(), JOBS };
  const ran = spawnSync(process.execPath, ["--require", PROBE, ...words], { env, encoding: "utf8" });
  expect(ran.status, ran.stderr).toBe(0);
  return readFileSync(JOBS, "utf8").trim().split("\n");
}

test("the command and the process of its search keep their pools awake", () => {
  expect(new Set(jobsOf([BINARY, SLOW_SPEC]))).toEqual(new Set(["dscheck.js", "process-main.js"]));
});

test.each([
  ["check", "{}"],
  ["replay", '{ steps: ["Switch"] }'],
])("%s() keeps the pool awake until it returns", (name, options) => {
  const program = scratch.write(
    "program.mjs",
    `import { appendFileSync } from "node:fs";
import { ${name} } from ${JSON.stringify(pathToFileURL(join(ROOT, "dist/index.js")).href)};
await ${name}(${JSON.stringify(SLOW_SPEC)}, ${options});
appendFileSync(process.env.JOBS, "returned\\n");
setTimeout(() => {}, 1500);`,
  );
  const jobs = jobsOf([program]).filter((job) => job !== "process-main.js");
  expect([jobs[0], jobs.at(-1)]).toEqual(["program.mjs", "returned"]);
});
