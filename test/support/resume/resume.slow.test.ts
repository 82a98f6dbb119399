/** Runs of vitest and of the suite that resume from a record, each in a small repository. */
// @module-tag costly
import { execFileSync, spawnSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { cleanEnvironment, ROOT, Scratch } from "../../cli/binary.ts";

const urlOf = (file: string): string => JSON.stringify(pathToFileURL(join(ROOT, file)));

const VITEST = [join(ROOT, "node_modules/vitest/vitest.mjs"), "run", "--reporter=verbose", "--maxWorkers=1"];
const CONFIG = `import { resume } from ${JSON.stringify(join(ROOT, "test/support/resume/plugin.ts"))};
  export default { test: { projects: [{ plugins: [resume], test: { globals: true } }] } };`;

/** Returns a function that runs Node.js in a new repository with these files, as a part of .ci/full does. */
function repositoryWith(files: Readonly<Record<string, string>>) {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  const all = { ...files, "vitest.config.mjs": CONFIG, ".gitignore": "node_modules\nrows\n" };
  for (const [name, text] of Object.entries(all)) scratch.write(name, text);
  symlinkSync(join(ROOT, "node_modules"), join(scratch.directory, "node_modules"), "junction");
  const options = { cwd: scratch.directory, encoding: "utf8" } as const;
  execFileSync("git", ["init", "--quiet"], options);
  const printStamp = `import(${urlOf("test/support/resume/tree.mjs")}).then((tree) => console.log(tree.treeStamp()))`;
  const stamp = execFileSync(process.execPath, ["--eval", printStamp], options).trim();
  const record = { DSCHECK_PASSED_ROWS: "rows", DSCHECK_TREE_STAMP: stamp };
  return (words: readonly string[], settings = {}) => {
    const env = { ...cleanEnvironment(), NO_COLOR: "1", ...record, ...settings };
    const { status, stdout } = spawnSync(process.execPath, words, { ...options, env });
    return { status, stdout, passed: (stdout.match(/(?<=✓.* )\w+\.test\.js > \w+/g) ?? []).sort() };
  };
}

const MARK = "// Resumes at any test.\n";
const PASSES = 'test("first", () => {});\n';
const FAILS_IF_BROKEN = "() => { expect(process.env.BROKEN).toBeUndefined(); }";

test("vitest skips the files that have passed, and single tests only in a marked file whose hooks passed", () => {
  const run = repositoryWith({
    "good.test.js": `${PASSES}test.skip("disabled", () => {});`,
    "hook.test.js": `${MARK}${PASSES}afterAll(${FAILS_IF_BROKEN});`,
    "marked.test.js": `${MARK}${PASSES}test("second", ${FAILS_IF_BROKEN});`,
    "plain.test.js": `${PASSES}test("second", ${FAILS_IF_BROKEN});`,
  });
  expect(run(VITEST, { BROKEN: "1" }).status).toBe(1);
  const resumed = run(VITEST);
  expect(resumed).toMatchObject({
    status: 0,
    passed: [
      "hook.test.js > first",
      "marked.test.js > second",
      "plain.test.js > first",
      "plain.test.js > second",
    ],
  });
  expect(resumed.stdout).toContain("skipped, passed earlier on this tree: good.test.js");
  expect(resumed.stdout).toMatch(/marked.test.js > first.*passed earlier on this tree/);
  expect(run(VITEST)).toMatchObject({ status: 0, passed: [] });
});

test.each([
  ["causes an unhandled error", 'void Promise.reject(new Error("late"))', 1],
  ["changes the tree", 'process.getBuiltinModule("fs").writeFileSync("new.js", "")', 0],
])("vitest repeats a test that %s", (_, code, status) => {
  const run = repositoryWith({ "one.test.js": `${MARK}test("first", () => ${code});` });
  const expected = { status, passed: ["one.test.js > first"] };
  expect([run(VITEST), run(VITEST)]).toMatchObject([expected, expected]);
});

test("the suite repeats only the row that differs", () => {
  const run = repositoryWith({
    "suite.mjs": `import { resumeRows } from ${urlOf("test/specs/suite-rows.js")};
      import { PassedRows } from ${urlOf("test/support/resume/passed-rows.mjs")};
      const rows = [15, 16].map((distinct) => ({ spec: "classic/die-hard.ts", properties: [], counts: { distinct } }));
      console.log(await resumeRows(rows, PassedRows.takeFromEnvironment()));`,
  });
  expect(run(["suite.mjs"]).stdout).toContain("1 of 2 models match");
  expect(run(["suite.mjs"]).stdout).toMatch(
    /^skipped, .*: 1 of 2 rows.*recorded 15.*0 of 1 models.*\nfalse\n$/s,
  );
});
