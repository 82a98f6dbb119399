/**
 * What a user does with dscheck once it is installed, from a packed package and from a git URL:
 * `npm run test:nightly -- installed`. It needs what `npm install` does, and tests the version of Node that runs it. What is
 * installed from git is the last commit.
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type Ran, ROOT, Scratch, usersEnvironment } from "../cli/binary.ts";

/** Of a git URL npm installs all that the build needs first. */
const INSTALL_MS = 900_000;
const QUIET = ["--no-audit", "--no-fund"];

const manifest = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
const VITEST = `vitest@${manifest.devDependencies.vitest}`;

const PROGRAM = `import { check } from "dscheck";
const report = await check("node_modules/dscheck/specs/raft.ts", { nodes: 3 });
console.log(report.verdict, report.exitCode);
`;

/** A test file with one test that passes and one that fails, for a runner that has a global or exported `test`. */
const TRACE_TESTS = `
const follows = (extra) =>
  assertFollows("node_modules/dscheck/examples/backup/spec.ts", {
    start: () => ({ written: 0 }),
    step: async (primary, { action }) => (primary.written += action === "Write" ? extra : 0),
    read: ({ written }) => ({ written: new Map([["p1", written]]) }),
    walks: 10,
  });
test("right", () => follows(1));
test("wrong", () => follows(2));
`;

const RUNNERS = [
  {
    file: "node.test.mjs",
    imports: 'import { test } from "node:test"; import { assertFollows } from "dscheck";',
    command: ["node", "--test", "--test-reporter=tap"],
    summary: "# pass 1\n# fail 1",
  },
  {
    file: "vitest.test.mjs",
    imports: 'import { test } from "vitest"; import { assertFollows } from "dscheck";',
    command: ["npx", "--no-install", "vitest", "run", "--no-color", "--testTimeout=60000"],
    summary: "1 failed | 1 passed",
  },
  {
    file: "jest.test.cjs",
    imports: 'const { assertFollows } = require("dscheck");',
    command: ["npx", "--no-install", "jest", "--no-colors", "--testTimeout=60000"],
    summary: "1 failed, 1 passed",
  },
];

const scratch = new Scratch();
afterAll(() => scratch.remove());

function ran(cwd: string, program: string, ...words: string[]): Ran {
  const { status, stdout, stderr } = spawnSync(program, words, {
    cwd,
    env: usersEnvironment(),
    encoding: "utf8",
  });
  return { code: status, stdout, stderr };
}

/** The package as a release packs it: built anew. */
function packed(): string {
  const directory = join(scratch.directory, "packed");
  mkdirSync(directory);
  expect(ran(ROOT, "npm", "pack", "--pack-destination", directory)).toMatchObject({ code: 0 });
  return join(directory, readdirSync(directory)[0]!);
}

function gitUrl(): string {
  return `git+${pathToFileURL(ROOT).href}#${ran(ROOT, "git", "rev-parse", "HEAD").stdout.trim()}`;
}

describe.each([
  { way: "a packed package", source: packed },
  { way: "a git URL", source: gitUrl },
])(`installed from $way, with Node ${process.versions.node}`, ({ way, source }) => {
  const project = join(scratch.directory, way);
  const first = join(scratch.directory, `first project after ${way}`);

  /** Runs the installed command; `says` is in what it prints. */
  function expectRun(words: string, code: number, says: string, cwd = project): void {
    const run = ran(cwd, "npx", "--no-install", "dscheck", ...words.split(" "));
    expect(run.stdout + run.stderr).toContain(says);
    expect(run.code).toBe(code);
  }

  beforeAll(() => {
    scratch.write(join(way, "package.json"), '{ "name": "mine", "private": true, "type": "module" }');
    expect(ran(project, "npm", "install", ...QUIET, "--allow-git=root", source())).toMatchObject({ code: 0 });
  }, INSTALL_MS);

  test("it checks a packaged spec, and reproduces a published bug", () => {
    expectRun("raft --nodes 3", 0, "HOLDS WITHIN BOUNDS");
    expectRun("bugs etcd", 0, "et-5468");
    expectRun("reproduce et-5468", 0, "TakesPart");
  });

  test("a bug gives a counterexample, which is replayed from each record of it", () => {
    const records = ["json=r.json", "scenario=s.yaml", "itf=t.itf.json"];
    const reports = records.map((record) => `--report ${record}`).join(" ");
    expectRun(
      `raft --set bug=vote-not-persisted --faults restart=1 --property ElectionSafety ${reports}`,
      12,
      "VIOLATED: invariant ElectionSafety after 7 steps",
    );
    for (const record of records) expectRun(`replay ${record.replace(/^.*=/, "")}`, 0, "ElectionSafety");
  });

  test("a search is saved and resumed, and uses the disk", () => {
    expectRun("raft --nodes 3 --checkpoint kept --max-states 1000", 152, "npx dscheck resume kept");
    expectRun("resume kept", 0, "HOLDS WITHIN BOUNDS");
    expectRun("raft --nodes 3 --disk states", 0, "HOLDS WITHIN BOUNDS");
  });

  test("a program calls check()", () => {
    scratch.write(join(way, "program.js"), PROGRAM);
    expect(ran(project, process.execPath, "program.js")).toEqual({
      code: 0,
      stdout: "holds-within 0\n",
      stderr: "",
    });
  });

  test.runIf(source === packed)("assertFollows passes and fails in node:test, Vitest and Jest", () => {
    expect(ran(project, "npm", "install", ...QUIET, "jest@30.5.2", VITEST)).toMatchObject({
      code: 0,
    });
    for (const { file, imports, command, summary } of RUNNERS) {
      scratch.write(join(way, file), imports + TRACE_TESTS);
      const { stdout, stderr } = ran(project, command[0], ...command.slice(1), file);
      expect(stdout + stderr).toContain(
        "After step 1, Write(p1): written[p1] is 2 in the code, but 1 in the spec",
      );
      expect(stdout + stderr).toContain(summary);
    }
  });

  test("the project that init writes works as init says, and is accepted by the compiler", () => {
    const { stdout, code } = ran(project, "npx", "--no-install", "dscheck", "init", first);
    expect(code).toBe(0);
    expect(stdout).toContain("\n  npm install\n");
    expect(ran(first, "npm", "install", ...QUIET)).toMatchObject({ code: 0 });
    expectRun("specs/lock-service.ts", 13, "VIOLATED: step property NoStaleWrite after 7 steps", first);
    expectRun("ci", 0, "4 of 4 checks as expected", first);
    const compiler = `typescript@${manifest.optionalDependencies.typescript}`;
    expect(ran(first, "npm", "install", "--save-dev", ...QUIET, compiler)).toMatchObject({ code: 0 });
    expect(ran(first, "npx", "--no-install", "tsc", "--noEmit")).toEqual({ code: 0, stdout: "", stderr: "" });
  });
});
