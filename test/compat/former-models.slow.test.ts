/** In 0.6.0, a Raft variant that only adds an invariant had no shortcuts. Its stored data works on that model. */
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import { bundle } from "../../src/check/load/bundle.ts";
import { hashOf } from "../../src/check/load/content-hash.ts";
import { sourcesHash } from "../../src/check/shortcuts/record.ts";
import { cleanEnvironment, dscheck, ROOT, Scratch } from "../cli/binary.ts";
import { explore } from "../support/engine.ts";
import { install } from "../support/install.mjs";
import { onMockSpark, storageIn } from "../support/mock-spark.ts";
import { NO_SPARK } from "../support/platform.ts";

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
  using bundled = await bundle(join(STORED, "inv-term.ts"));
  const record = { "inv-term.ts": { text: sourcesHash(bundled.inputs) } };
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

test("a checkpoint keeps its model through two resumes", { tags: "costly" }, () => {
  expect(reportOf("resume", "kept", "--max-states", "500").command).toContain("--set model-of=0.6.0");
  expect(reportOf("resume", "kept")).toMatchObject(FINISHED);
});

test("a checkpoint of an installed release continues in a clone", () => {
  cpSync(join(STORED, "kept"), join(scratch.directory, "for-clone"), { recursive: true });
  const { stderr } = dscheck(
    ["resume", "for-clone", "--max-states", "500", "--workers", "1"],
    scratch.directory,
  );
  expect(stderr).toContain("the search continues");
  expect(stderr).not.toContain("restarts");
});

test("a directory of --disk continues", { tags: "costly" }, () => {
  expect(reportOf("resume", "disk")).toMatchObject(FINISHED);
});

test("an unfinished search in the cache of the gate continues", { tags: "costly" }, () => {
  const name = ["gate.ts", "inv-term.ts", "code"].map((text) => hashOf(text).slice(0, 16)).join("-");
  // 0.6.0 wrote this checkpoint with --expect holds, as its gate does.
  cpSync(join(STORED, "expecting"), join(scratch.directory, "cache/checkpoints", name), { recursive: true });
  scratch.write(
    "gate.ts",
    'import { defineConfig } from "dscheck"; export default defineConfig({ checks: [{ spec: "inv-term.ts" }] });',
  );
  const { status, stdout, stderr } = node(
    command,
    ..."ci --config gate.ts --cache cache --workers 1".split(" "),
  );
  expect(stderr).not.toContain("starts over");
  expect([status, stdout]).toEqual([0, expect.stringContaining("843 states")]);
});

// 0.6.0 wrote spark.json through its mock of Spark, with --max-states 4.
test.skipIf(NO_SPARK)(
  "a search on Spark keeps its model through two resumes",
  { tags: "costly" },
  async () => {
    const storage = storageIn(readFileSync(join(STORED, "spark.json"), "utf8"));
    const user = { directory: scratch.directory, environment: {} };
    const resumed = async (...words: string[]) => {
      const ran = await onMockSpark(
        ["inv-term.ts", "--format", "json", ...words],
        storage,
        { user, executor: user },
        command,
      );
      return JSON.parse(ran.stdout);
    };
    expect(await resumed("--max-states", "20")).toMatchObject({
      error: null,
      exitCode: 152,
      parameters: FORMER,
    });
    expect(await resumed()).toMatchObject(FINISHED);
  },
);

test("a gate may allow a merged action, but no unknown one", { tags: "costly" }, () => {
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

test("a walk key leads to its violation", { tags: "costly" }, () => {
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
  { tags: "costly" },
  (release) => {
    const text = readFileSync(join(STORED, `generated-${release}.ts`), "utf8");
    const file = scratch.write("generated.mjs", text.replace(/^import .* "vitest";$/m, AS_VITEST));
    expect(node(file)).toMatchObject({ status: 0, stderr: "" });
  },
);

test("a scenario names its former model, and keeps it if the spec refuses a step", { tags: "costly" }, () => {
  const replayed = (...words: string[]) => dscheck(["replay", "watching.yaml", ...words], VARIANTS);
  expect(replayed().stdout).toContain("the model that the spec had in dscheck 0.6.0");
  expect(replayed("--set", "requests=0")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("step 5"),
  });
});

test("a new search has the model of 0.7.0, unless model-of names an earlier release", {
  tags: "costly",
}, () => {
  const spec = defineRaft({
    name: "mine",
    defaults: { nodes: 2 },
    change: { declare: (m) => m.invariant("Mine", () => true) },
  });
  const statesWith = (values: Record<string, string>): number =>
    explore(spec.instantiate(spec.resolve(values)), { audit: false, crossCheck: false }).levels.reduce(
      (a, b) => a + b,
    );
  expect([statesWith({}), statesWith({ "model-of": "0.7.0" }), statesWith(FORMER)]).toEqual([62, 62, 843]);
  expect(() => statesWith({ "model-of": "old" })).toThrow("expected a release");
});
