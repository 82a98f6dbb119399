/** A command that hangs fails its test, and does not block the later tests. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { cleanEnvironment, ROOT, Scratch, specText } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("a hung command is killed and named, in a warm process and in a new one", { tags: "costly" }, () => {
  const before = "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);";
  const spec = scratch.write("endless.ts", specText({ before }));
  const config = join(ROOT, "test/fixtures/hung-commands/vitest.config.ts");
  const words = ["node_modules/vitest/vitest.mjs", "run", "--config", config, "--reporter", "json"];
  const env = { ...cleanEnvironment(), ENDLESS_SPEC: spec, TMPDIR: scratch.directory };
  const results = join(scratch.directory, "results.json");
  spawnSync(process.execPath, [...words, "--outputFile", results], { cwd: ROOT, env });
  const [{ assertionResults }] = JSON.parse(readFileSync(results, "utf8")).testResults;
  const hung = [expect.stringMatching(/this command did not end within 2 s: .* describe .*endless\.ts/)];
  expect(assertionResults).toMatchObject([
    { status: "failed", failureMessages: hung },
    { status: "failed", failureMessages: hung },
    { status: "passed" },
  ]);
});
