/** The type check as a user meets it: in each command and report. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import type { CheckReport } from "../../../src/check.ts";
import { Repository } from "../../changes/gate/repository.ts";
import { cleanEnvironment, dscheck, type Ran, ROOT, Scratch, specText } from "../../cli/binary.ts";
import { MESSAGES, MISSPELT, TYPO_LINE, VIOLATED } from "./specs.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
scratch.write("messages.ts", MESSAGES);
scratch.write("violated.ts", VIOLATED);
scratch.write("typo.ts", MISSPELT);

const TMPDIR = join(scratch.directory, "temporary");
mkdirSync(TMPDIR);
const BY_DEFAULT = { DSCHECK_TYPES: undefined, NODE_PATH: undefined, TMPDIR };
const REPORTS = ["json", "junit", "sarif", "github", "markdown"]
  .map((kind) => `--report ${kind}=out.${kind}`)
  .join(" ");

const run = (line: string, environment = {}): Ran =>
  dscheck([...line.split(" "), "--workers", "1"], scratch.directory, { ...BY_DEFAULT, ...environment });
const written = (kind: string): string => readFileSync(join(scratch.directory, `out.${kind}`), "utf8");
const reportOf = (line: string): CheckReport => JSON.parse(run(`${line} --format json`).stdout);
const node = (...words: string[]) =>
  spawnSync(process.execPath, words, {
    cwd: ROOT,
    env: { ...cleanEnvironment(), ...BY_DEFAULT },
    encoding: "utf8",
  });

test("with --types note, a typo is only a warning in every report", () => {
  const { code, stdout } = run(`typo.ts --types note --expect holds-without-warnings ${REPORTS}`);
  expect(stdout).toMatch(/^Warning +typo.ts:12: Property 'trem' does not exist.*^Verdict +HOLDS/ms);
  expect(code).toBe(0);
  expect(JSON.parse(written("json"))).toMatchObject({
    error: null,
    types: { mode: "note", mistakes: [{ code: 2339, location: { file: "typo.ts", line: TYPO_LINE } }] },
  });
  expect(written("junit")).toMatch(/name="doubt types:typo.ts:12".* line="12">\s*<skipped /);
  expect(JSON.parse(written("sarif")).runs[0].results).toMatchObject([
    { ruleId: "dscheck/types", level: "warning" },
  ]);
  expect(written("github")).toMatch(/^::warning file=.*typo.ts,line=12,/m);
  expect(written("markdown")).toContain("Warning: typo.ts:12: ");
  expect(readdirSync(TMPDIR)).toEqual([]);
});

test("by default a typo fails the check in every report, even if the verdict is the expected one", () => {
  const { code, stdout } = run(`typo.ts --expect holds ${REPORTS}`);
  expect(code).toBe(150);
  expect(stdout).toContain("IN DOUBT");
  expect(JSON.parse(written("json"))).toMatchObject({ exitCode: 150, error: { code: 150 } });
  expect(written("junit")).toContain('name="doubt types:typo.ts:12"');
  expect(JSON.parse(written("sarif")).runs[0]).toMatchObject({
    invocations: [{ executionSuccessful: true }],
    results: [{ ruleId: "dscheck/types", level: "error" }, { ruleId: "dscheck/unexpected" }],
  });
  expect(written("github")).toMatch(/^::error /m);
});

test("without the typo there is a violation, and no line about types", () => {
  const { code, stdout } = run("violated.ts --types error");
  expect(code).toBe(12);
  expect(stdout).not.toContain("Doubt");
});

test("the environment sets the default, and the flag overrides it", { tags: "costly" }, () => {
  expect(run("typo.ts", { DSCHECK_TYPES: "note" }).code).toBe(0);
  expect(run("typo.ts --types off", { DSCHECK_TYPES: "error" })).toMatchObject({
    code: 0,
    stdout: expect.not.stringContaining("Doubt"),
  });
  expect(run("typo.ts", { DSCHECK_TYPES: "no" })).toMatchObject({
    code: 151,
    stderr: expect.stringContaining("DSCHECK_TYPES"),
  });
});

test.each([
  ["typo.ts --types warn", '--types: unknown value "warn"; choose from error, note, off'],
  ["plain.js --types error", "--types has no effect: plain.js is not a TypeScript spec"],
  ["M.tla --types note", "--types has no effect: M.tla is not a TypeScript spec"],
  [
    "typo.ts --types error --watch",
    "--types error has no effect with --watch, which always exits with 0; remove one",
  ],
])("%s is refused", (line, message) => {
  scratch.write("plain.js", specText());
  scratch.write("M.tla", "---- MODULE M ----\n====");
  expect(run(line)).toMatchObject({ code: 151, stderr: `dscheck: ${message}\n` });
});

test("a spec that cannot be loaded keeps its own error, and leaves no files", () => {
  scratch.write("broken.ts", "export default (;");
  expect(run("broken.ts")).toMatchObject({ code: 150, stderr: expect.stringContaining("broken.ts:1:") });
  expect(readdirSync(TMPDIR)).toEqual([]);
});

test("check() reports the types", () => {
  const spec = JSON.stringify(join(scratch.directory, "typo.ts"));
  const program = `import { check } from "dscheck"; console.log(JSON.stringify(await check(${spec}, { workers: 1 })));`;
  expect(JSON.parse(node("--input-type=module", "-e", program).stdout)).toMatchObject({
    exitCode: 150,
    types: { mistakes: [{ code: 2339 }] },
  });
});

test("resume keeps the mode, and accepts another", { tags: "costly" }, () => {
  expect(run("typo.ts --types error --checkpoint saved --max-states 1").stderr).toContain("resume with");
  cpSync(join(scratch.directory, "saved"), join(scratch.directory, "copy"), { recursive: true });
  expect(reportOf("resume saved")).toMatchObject({ verdict: "in-doubt", exitCode: 150 });
  expect(run("resume copy --types note")).toMatchObject({ code: 0, stderr: "" });
});

test("--refines checks the abstract spec and the map too", () => {
  const typo = "export const size = [1].size;";
  scratch.write("concrete.ts", specText());
  scratch.write("abstract.ts", specText({ before: typo }));
  scratch.write(
    "map.ts",
    `import { defineRefinement } from "dscheck"; ${typo}
export default defineRefinement({ state: (s, { on }) => ({ on: s.get(on) }) });`,
  );
  const { types } = reportOf("concrete.ts --refines abstract.ts --map map.ts");
  expect(types?.mistakes.map(({ location }) => location.file)).toEqual(["abstract.ts", "map.ts"]);
});

test("--minimal-faults reports the types once", () => {
  const { code, stdout, stderr } = run("typo.ts --faults loss=1 --minimal-faults --types error");
  expect([code, stderr]).toEqual([150, ""]);
  expect(stdout.match(/^Doubt +typo.ts:12: /gm)).toHaveLength(1);
});

test("without the compiler the report says so, and fails unless the user accepts that", {
  tags: "costly",
}, () => {
  const copy = join(scratch.directory, "installed");
  for (const name of ["bin", "dist", "package.json"])
    cpSync(join(ROOT, name), join(copy, name), { recursive: true });
  mkdirSync(join(copy, "node_modules"));
  for (const name of ["esbuild", "immutable"])
    symlinkSync(join(ROOT, "node_modules", name), join(copy, "node_modules", name), "junction");
  const words = [join(copy, "bin/dscheck.js"), join(scratch.directory, "typo.ts"), "--workers", "1"];
  const stdout = expect.stringMatching(/The types were not checked: the TypeScript compiler is missing/);
  expect(node(...words, "--types", "note")).toMatchObject({ status: 0, stdout });
  expect(node(...words)).toMatchObject({ status: 153, stdout });
});

describe("dscheck ci", () => {
  const repository = new Repository(scratch, "repository");
  const configure = (types: string, ofCheck = ""): void =>
    repository.write(
      "dscheck.config.ts",
      `import { defineConfig } from "dscheck";
export default defineConfig({ types: "${types}", checks: [{ spec: "ping.ts", expect: "violated", ${ofCheck} }, { spec: "plain.js" }] });`,
    );

  test("sees a change of types alone, although the result is cached and the check is unchanged", {
    tags: "costly",
  }, () => {
    repository.write("messages.ts", MESSAGES);
    repository.write("ping.ts", VIOLATED);
    repository.write("plain.js", specText({ model: 'm.reachable("On", (s) => s.get(on));' }));
    configure("error");
    repository.commit("typed");
    expect(repository.ci().code).toBe(0);
    repository.write("messages.ts", MESSAGES.replace("term:", "epoch:"));
    expect(repository.checks()).toMatchObject([
      { cached: true, asExpected: false, types: { mode: "error" } },
      { asExpected: true },
    ]);
    // The spec writes the field on one line, and reads it on the next. Each type error is a doubt.
    const failed = repository
      .read("dscheck-report/junit.xml")
      .matchAll(/<testcase name="([^"]*)".*\s*<failure/g);
    expect(Array.from(failed, ([, name]) => name)).toEqual([
      "doubt types:ping.ts:11",
      "doubt types:ping.ts:12",
    ]);
    expect(repository.ci(["--no-cache", "--base", "HEAD", "--changed-only"]).code).toBe(1);
  });

  test("prefers the flag to the check's field, and that to the configuration's; the cache stays valid", {
    tags: "costly",
  }, () => {
    configure("error", 'types: "note"');
    const { code, stdout } = repository.ci([], { GITHUB_ACTIONS: "true" });
    expect(code).toBe(0);
    expect(stdout).toMatch(/warning: ping.ts:12: .*2 from the cache.*::warning file=ping.ts,line=12,/s);
    expect(repository.read("dscheck-report/summary.md")).toContain("Warning: ping.ts:12: ");
    expect(repository.read("dscheck-report/results.sarif")).toContain("dscheck/types");
    expect(repository.ci(["--types", "error"]).code).toBe(1);
  });

  test("refuses an unknown mode", () => {
    configure("strict");
    expect(repository.ci()).toMatchObject({
      code: 151,
      stderr: expect.stringContaining('dscheck.config.ts:2: types: unknown value "strict"'),
    });
  });
});
