/** With pnpm, the path of a packaged spec contains dscheck's version. Stored files must outlive that directory. */
import { spawnSync } from "node:child_process";
import { renameSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { cleanEnvironment, ROOT, Scratch } from "../../../cli/binary.ts";
import { install } from "../../../support/install.mjs";

const SPEC = "specs/first/lock-service.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const directoryOf = (version: string) => join(scratch.directory, `node_modules/.pnpm/dscheck@${version}`);
const fileOf = (version: string, file: string) => join(directoryOf(version), "node_modules/dscheck", file);

function run(version: string, ...words: string[]) {
  const options = { cwd: scratch.directory, env: cleanEnvironment(), encoding: "utf8" } as const;
  return spawnSync(process.execPath, [fileOf(version, "bin/dscheck.js"), ...words], options);
}

beforeAll(() => {
  install(ROOT, directoryOf("1.0.0"));
  run("1.0.0", SPEC, "--report", "scenario=scenario.yaml", "--report", "json=report.json");
  run("1.0.0", SPEC, "--max-states", "3", "--checkpoint", "checkpoint");
  renameSync(directoryOf("1.0.0"), directoryOf("2.0.0"));
});

test.each([
  ["resume", "checkpoint"],
  ["replay", "scenario.yaml"],
  ["replay", "report.json"],
])("%s %s uses the spec of the installed version", (...words) => {
  const { stdout, stderr } = run("2.0.0", ...words);
  expect(stdout, stderr).toContain(`dscheck@2.0.0/node_modules/dscheck/${SPEC}`);
  expect(stdout).toMatch(/NoStaleWrite (after 7 steps|is violated by step 7)/);
});

test("a file that neither version has is reported with the given path", () => {
  expect(run("2.0.0", fileOf("1.0.0", "specs/absent.ts")).stderr).toContain(
    "dscheck@1.0.0/node_modules/dscheck/specs/absent.ts: there is no such file",
  );
});
