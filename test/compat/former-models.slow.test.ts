/** In 0.6.0, a Raft variant that only adds an invariant had no shortcuts. Its stored data works on that model. */
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import { bundle } from "../../src/check/load/bundle.ts";
import { sourcesHash } from "../../src/check/shortcuts/record.ts";
import { cleanEnvironment, dscheck, ROOT, Scratch } from "../cli/binary.ts";
import { explore } from "../support/engine.ts";
import { install } from "../support/install.mjs";

const STORED = join(ROOT, "test/compat/stored/added-invariant");
const VARIANTS = join(ROOT, "test/compat/programs/raft-variants");
const FORMER = { "model-of": "0.6.0" };

const scratch = new Scratch();
afterAll(() => scratch.remove());
cpSync(STORED, scratch.directory, { recursive: true });
cpSync(join(VARIANTS, "watching.ts"), join(scratch.directory, "watching.ts"));
const command = install(ROOT, scratch.directory);

beforeAll(async () => {
  // With this record, a pass needs no test of the shortcuts.
  const bundled = await bundle(join(STORED, "inv-term.ts"));
  const record = { "inv-term.ts": { text: sourcesHash(bundled.inputs) } };
  bundled.dispose();
  writeFileSync(join(command, "../../specs/tested-sources.json"), JSON.stringify(record));
});

const node = (...words: string[]) =>
  spawnSync(process.execPath, words, { cwd: scratch.directory, env: cleanEnvironment(), encoding: "utf8" });

function reportOf(...words: string[]) {
  const { stdout, stderr } = node(command, ...words, "--workers", "1", "--format", "json");
  expect(stderr).not.toContain("restarts");
  return JSON.parse(stdout);
}

const FINISHED = { exitCode: 0, parameters: FORMER, states: { distinct: 843 } };

test("a checkpoint keeps its model through two resumes", () => {
  expect(reportOf("resume", "kept", "--max-states", "500").command).toContain("--set model-of=0.6.0");
  expect(reportOf("resume", "kept")).toMatchObject(FINISHED);
});

test("a directory of --disk continues", () => {
  expect(reportOf("resume", "disk")).toMatchObject(FINISHED);
});

test("a gate may allow a merged action, but no unknown one", () => {
  const neverEnabled = ["ClientRequest", "SendAppendEntries", "HandleAppendEntries", "AdvanceCommit"];
  const gate = (...checks: object[]) => {
    const config = { checks: checks.map((one) => ({ spec: "inv-term.ts", ...one })) };
    scratch.write(
      "dscheck.config.ts",
      `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify(config)});`,
    );
    return node(command, "ci", "--no-cache", "--workers", "1");
  };
  const allowing = gate({ parameters: { requests: 0 }, allow: { neverEnabled } });
  expect(allowing.status, allowing.stdout).toBe(0);
  expect(gate({ allow: { neverEnabled: ["SendEntries"] } }).stderr).toContain("no action named SendEntries");
});

test("a walk key leads to its violation", () => {
  const key = "w0.0.3.8.10.a.p.h";
  const report = reportOf("watching.ts", "--simulate", "--seed", "1", "--max-states", "1", "--repeat", key);
  expect(report).toMatchObject({ exitCode: 12, parameters: FORMER, violations: [{ steps: 7 }] });
  expect(report.command).toContain("--set model-of=0.6.0");
});

const AS_VITEST = `import assert from "node:assert/strict";
const test = (_, run) => run();
const expect = (got) => ({ toEqual: (wanted) => assert.deepEqual(got, wanted), toContain: (one) => assert(got.includes(one)) });`;

test.each(["0.6.0", "0.7.0"])(
  "a generated test of %s passes, although its steps fit both models",
  (release) => {
    const text = readFileSync(join(STORED, `generated-${release}.ts`), "utf8");
    const file = scratch.write("generated.mjs", text.replace(/^import .* "vitest";$/m, AS_VITEST));
    expect(node(file)).toMatchObject({ status: 0, stderr: "" });
  },
);

test("a scenario names its former model, and keeps it if the spec refuses a step", () => {
  const replayed = (...words: string[]) => dscheck(["replay", "watching.yaml", ...words], VARIANTS);
  expect(replayed().stdout).toContain("the model that the spec had in dscheck 0.6.0");
  expect(replayed("--set", "requests=0")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("step 5"),
  });
});

test("a new search has the model of 0.7.0, unless model-of names an earlier release", () => {
  const spec = defineRaft({
    name: "mine",
    defaults: { nodes: 2 },
    change: { declare: (m) => m.invariant("Mine", () => true) },
  });
  const statesWith = (values: Record<string, string>): number =>
    explore(spec.instantiate(spec.resolve(values)), { audit: false, secondOpinion: false }).levels.reduce(
      (a, b) => a + b,
    );
  expect([statesWith({}), statesWith({ "model-of": "0.7.0" }), statesWith(FORMER)]).toEqual([62, 62, 843]);
  expect(() => statesWith({ "model-of": "old" })).toThrow("expected a release");
});
