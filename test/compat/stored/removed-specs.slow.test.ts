/** The error for a removed spec names a step, after which the data that 0.10.0 has stored of that spec works again. */
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { frozen } from "../../../scripts/frozen/releases.js";
import { EXIT } from "../../../src/base/errors.ts";
import { cleanEnvironment, ROOT, Scratch } from "../../cli/binary.ts";
import { install } from "../../support/install.mjs";
import { removedSpec } from "./removed-specs.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
cpSync(frozen("0.10.0", "stored/installed"), join(scratch.directory, "installed"), { recursive: true });
const command = install(ROOT, scratch.directory);

function run(...words: string[]) {
  const options = { cwd: scratch.directory, env: cleanEnvironment(), encoding: "utf8" } as const;
  return spawnSync(process.execPath, [command, ...words], options);
}

/** Expects the error, and copies the file to the path that it names. */
function takeStepAfter(words: string[], name: string): void {
  const { status, stderr } = run(...words);
  const text = stderr.replaceAll(/\s+/g, " ");
  expect(status).toBe(EXIT.spec);
  expect(text).toContain(`so check specs/${name}.ts`);
  expect(text).toContain("copy the file to this path from the version of dscheck that stored it");
  const path = join(scratch.directory, /(\S+): there is no such file/.exec(text)![1]);
  writeFileSync(path, removedSpec("0.10.0", `plain/${name}.ts`)!);
  onTestFinished(() => rmSync(path));
}

test("a stored search continues with a copy of its spec", () => {
  const words = ["resume", "installed/plain-zab-kept", "--workers", "1", "--format", "json"];
  takeStepAfter(words, "zab");
  const { stdout, stderr } = run(...words);
  expect(stderr).toContain("the search continues");
  const whole = readFileSync(join(scratch.directory, "installed/plain-zab.json"), "utf8");
  // That copy does not declare a rival leader's wait for its timeout as final, and its budget of requests hid this.
  expect(JSON.parse(stdout)).toMatchObject({ ...JSON.parse(whole), verdict: "deadlock" });
});

test("a scenario replays with a copy of its spec", () => {
  scratch.write("timeout.yaml", "spec: node_modules/dscheck/specs/plain/raft.ts\nsteps:\n  - Timeout(n1)\n");
  takeStepAfter(["replay", "timeout.yaml"], "raft");
  const { status, stdout } = run("replay", "timeout.yaml");
  expect([status, stdout.includes("Timeout(n1)")]).toEqual([EXIT.ok, true]);
});
