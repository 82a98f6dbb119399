/** `dscheck init`: a project that works as it was written, also on another machine, and one that is left as it was. */
import { spawnSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { delimiter, join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { parse } from "yaml";
import { COMPILER } from "../../support/compiler.ts";
import { seedCount } from "../../support/full.ts";
import { install } from "../../support/install.mjs";
import { cleanEnvironment, dscheck, type Ran, ROOT, Scratch, usersEnvironment } from "../binary.ts";
import { PACKED, WRITTEN } from "./written-project.ts";

const INSTALL_MS = 600_000;

let scratch = new Scratch();
afterEach(() => {
  scratch.remove();
  scratch = new Scratch();
});

const at = (...names: string[]): string => join(scratch.directory, ...names);
const read = (...names: string[]): string => readFileSync(at(...names), "utf8");

// Packing takes seconds. So it is done once, and the tests that install nothing have an npm that copies the result.
const once = new Scratch();
const TARBALL = join(once.directory, "dscheck-2.0.0.tgz");
const INSTALLED = join(once.directory, "node_modules/dscheck");
const COMMAND = join(INSTALLED, "bin/dscheck.js");

/** Writes the manifest of the shared installation. It lists only `bin`, so that init copies few files for packing. */
function writeManifest(fields: object = {}): void {
  const manifest = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as object;
  writeFileSync(join(INSTALLED, "package.json"), JSON.stringify({ ...manifest, files: ["bin"], ...fields }));
}

beforeEach(() => writeManifest());
beforeAll(() => {
  install(ROOT, once.directory);
  for (const name of ["examples/paper", "SKILL.md"])
    cpSync(join(ROOT, name), join(INSTALLED, name), { recursive: true });
  const pack = ran(ROOT, "npm", "pack", "--ignore-scripts", "--pack-destination", once.directory);
  expect(pack.code, pack.stderr).toBe(0);
  chmodSync(
    once.write("npm", '#!/bin/sh\n[ "$1" = pack ] && cp "$TARBALL" "$npm_config_pack_destination"\n'),
    0o755,
  );
});
afterAll(() => once.remove());

const NPM = { TARBALL, PATH: `${once.directory}${delimiter}${process.env.PATH}` };

function init(...words: string[]): Ran {
  const options = {
    cwd: scratch.directory,
    env: { ...cleanEnvironment(), ...NPM },
    encoding: "utf8",
  } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, "init", ...words], options);
  return { code: status, stdout, stderr };
}

/** Runs a program in a directory as a user does. */
function ran(cwd: string, program: string, ...words: string[]): Ran {
  const env = usersEnvironment();
  const { status, stdout, stderr } = spawnSync(program, words, { cwd, env, encoding: "utf8" });
  return { code: status, stdout, stderr };
}

function commit(directory: string): void {
  const who = ["-c", "user.name=Somebody", "-c", "user.email=somebody@example.org"];
  for (const words of [
    ["init", "-q"],
    ["add", "."],
    [...who, "commit", "-q", "-m", "A first spec"],
  ])
    expect(ran(directory, "git", ...words)).toMatchObject({ code: 0 });
}

const QUIET = ["--prefer-offline", "--no-audit", "--no-fund"];

test("the new project installs, compiles and passes its checks, also in a clone", {
  tags: "costly",
  timeout: INSTALL_MS,
}, () => {
  const project = at("project");
  expect(dscheck(["init", "project"], scratch.directory).code).toBe(0);
  expect(ran(project, "npm", "install", ...QUIET)).toMatchObject({ code: 0, stderr: "" });
  expect(ran(project, process.execPath, ...COMPILER, "-p", ".")).toEqual({
    code: 0,
    stdout: "",
    stderr: "",
  });
  const check = ran(project, "npx", "--no-install", "dscheck", "specs/lock-service.ts");
  expect(check.stdout).toContain("Verdict   VIOLATED: step property NoStaleWrite after 7 steps.");
  expect(check.code).toBe(13);
  const config = read("project/dscheck.config.ts");
  expect(config).toContain("maxStates: 100000");
  scratch.write("project/dscheck.config.ts", config.replace("100000", `${seedCount(2000, 100_000)}`));
  const ci = ran(project, "npm", "run", "check");
  expect(ci.stdout).toContain("4 of 4 checks as expected");
  expect(ci.code).toBe(0);

  // What the run leaves is ignored, and nothing else is: dscheck-report, node_modules.
  commit(project);
  expect(ran(project, "git", "ls-files").stdout.trim().split("\n").sort()).toEqual(
    [...WRITTEN, "package-lock.json"].sort(),
  );
  // Another machine has what was committed, and nothing that lies beside it here.
  expect(ran(scratch.directory, "git", "clone", "-q", "project", "elsewhere/project").code).toBe(0);
  rmSync(project, { recursive: true });
  const clone = at("elsewhere/project");
  expect(ran(clone, "npm", "ci", ...QUIET)).toMatchObject({ code: 0, stderr: "" });
  scratch.write(
    "elsewhere/project/dscheck.config.ts",
    read("elsewhere/project/dscheck.config.ts").replace('expect: "violated:NoStaleWrite"', ""),
  );
  const red = ran(clone, "npx", "--no-install", "dscheck", "ci");
  expect(red.stdout).toContain("3 of 4 checks as expected, 1 failed");
  expect(red.code).toBe(1);
});

test("init packs the installed package, so that the project also works on another machine", {
  tags: "costly",
  timeout: INSTALL_MS,
}, () => {
  cpSync(TARBALL, at("dscheck-2.0.0.tgz"));
  const project = at("project");
  mkdirSync(project);
  expect(ran(project, "npm", "install", ...QUIET, "../dscheck-2.0.0.tgz").code).toBe(0);

  const { code, stdout } = ran(project, "npx", "--no-install", "dscheck", "init");
  expect(code).toBe(0);
  expect(stdout).toContain(`Already present (not changed)
  package.json  installs dscheck from ../dscheck-2.0.0.tgz, which is outside the
                project, so other machines cannot install it; the npm command
                below fixes this
`);
  // toEqual would take many seconds to compare these megabytes.
  expect(readFileSync(join(project, PACKED)).equals(readFileSync(at("dscheck-2.0.0.tgz")))).toBe(true);
  const command = `npm install --save-dev dscheck@file:${PACKED}`;
  expect(stdout).toContain(`\n  ${command}\n`);

  rmSync(at("dscheck-2.0.0.tgz"));
  expect(ran(project, "npm", ...command.split(" ").slice(1), ...QUIET).code).toBe(0);
  expect(ran(project, "npm", "ci", ...QUIET).code).toBe(0);
  const again = ran(project, "npx", "--no-install", "dscheck", "init").stdout;
  expect(again).toMatch(/package\.json +no change needed/);
  expect(again).not.toContain("npm install");
});

test("an existing file is unchanged, and init prints what it lacks", () => {
  const present = {
    "package.json": '{ "name": "mine" }\n',
    "tsconfig.json": "{}\n",
    ".gitignore": "/node_modules\n*.tgz\n",
    "dscheck.config.ts": "export default null;\n",
  };
  for (const [name, text] of Object.entries(present)) scratch.write(name, text);
  expect(ran(scratch.directory, "git", "init", "-q").code).toBe(0);
  const { code, stdout } = init();
  expect(code).toBe(0);
  expect(stdout).toContain(`Already present (not changed)
  package.json       does not list dscheck as a dependency; the npm command
                     below fixes this
  dscheck.config.ts  does not list specs/lock-service.ts, so dscheck ci does not
                     check that spec
  tsconfig.json      lacks "allowImportingTsExtensions": true; add it, or your
                     editor will report imports such as "./raft.ts" as errors
  .gitignore         does not list dscheck-report/; add it, so that generated
                     files are not committed

Next
  npm install --save-dev dscheck@file:vendor/dscheck-2.0.0.tgz
  git add --force vendor/dscheck-2.0.0.tgz  git ignores this file, but CI needs
                                            it
  npx dscheck specs/lock-service.ts         find a counterexample
`);
  for (const [name, text] of Object.entries(present)) expect(read(name)).toBe(text);
  expect(read("specs/lock-service.ts")).toContain("defineSpec");
  expect(existsSync(at("README.md"))).toBe(false);
  // This configuration has no simulation.
  expect(readdirSync(at(".github/workflows"))).toEqual(["dscheck.yml"]);
});

test("the skill is the package's, and init says when a project's copy differs", () => {
  const path = ".agents/skills/dscheck/SKILL.md";
  const remark = (): string => init().stdout.replaceAll(/\s+/g, " ");
  init();
  expect(read(path)).toBe(readFileSync(join(ROOT, "SKILL.md"), "utf8"));
  scratch.write(path, read(path).replaceAll("\n", "\r\n"));
  expect(remark()).toContain(`${path} no change needed`);
  scratch.write(path, "An older skill\n");
  expect(remark()).toContain(`${path} differs from this version's`);
  expect(read(path)).toBe("An older skill\n");
});

test.each([[[]], [["--pattern", "paper-raft"]], [["--pattern", "lease"]]])(
  "the README of %j explains each check, beside a project's own",
  (words) => {
    scratch.write("README.md", "Mine\n");
    init(...words);
    const names = read("dscheck.config.ts").match(/(?<=name: ")[^"]+/g)!;
    expect(read("DSCHECK.md").match(/(?<=^\| )\S+(?= \| \w)/gm)).toEqual(["check", ...names]);
    expect(read("README.md")).toBe("Mine\n");
  },
);

test("a project that has dscheck from a registry gets no copy", () => {
  scratch.write("package.json", '{ "devDependencies": { "dscheck": "2.0.0" } }');
  scratch.write("package-lock.json", '{ "packages": { "node_modules/dscheck": { "version": "2.0.0" } } }');
  expect(init().stdout).toContain("package.json  no change needed");
  expect(existsSync(at(PACKED))).toBe(false);
});

test("init prints the command that repairs a dependency on a version that no registry has", () => {
  scratch.write("package.json", '{ "devDependencies": { "dscheck": "0.1.0" } }');
  const { stdout } = init();
  expect(stdout.replaceAll(/\s+/g, " ")).toContain(
    "requires dscheck 0.1.0 from a package registry; installing may fail, because this project has never installed dscheck from a registry; the npm command below fixes this",
  );
  expect(stdout).toContain(`\n  npm install --save-dev dscheck@file:${PACKED}\n`);
  expect(existsSync(at(PACKED))).toBe(true);
});

test("a copy of another dscheck is reported, and a lost one is written again", () => {
  init();
  scratch.write(PACKED, "another");
  expect(init().stdout.replaceAll(/\s+/g, " ")).toContain(
    `${PACKED} is not a copy of the dscheck that you are running; to update the file, delete it and run dscheck init again`,
  );
  expect(read(PACKED)).toBe("another");
  rmSync(at(PACKED));
  const { stdout } = init();
  expect(stdout.replaceAll(/\s+/g, " ")).toContain(
    `installs dscheck from ${PACKED}, which was missing when init started`,
  );
  expect(stdout).toContain(`\n  npm install --save-dev dscheck@file:${PACKED}\n`);
  expect(existsSync(at(PACKED))).toBe(true);
});

test("init writes nothing if npm is missing", { tags: "costly" }, () => {
  expect(dscheck(["init", "project"], scratch.directory, { PATH: scratch.directory })).toEqual({
    code: 153,
    stdout: "",
    stderr: "dscheck: cannot copy dscheck into the project: npm was not found in PATH\n",
  });
  expect(readdirSync(at("project"))).toEqual([]);
});

test("a release is named by its version, and no copy is made", () => {
  writeManifest({ published: true });
  const run = ran(scratch.directory, process.execPath, COMMAND, "init", "project");
  expect(run).toMatchObject({ code: 0, stderr: "" });
  expect(JSON.parse(read("project/package.json"))).toMatchObject({ devDependencies: { dscheck: "2.0.0" } });
  expect(existsSync(at("project/vendor"))).toBe(false);
});

test("a second init writes nothing", () => {
  init();
  const texts = WRITTEN.map((path) => read(path));
  const { code, stdout } = init();
  expect(code).toBe(0);
  expect(stdout).not.toContain("Wrote");
  expect(WRITTEN.map((path) => read(path))).toEqual(texts);
});

test("a workflow with a schedule is reported, and gets no second nightly job", () => {
  scratch.write(".github/workflows/dscheck.yml", "on:\n  pull_request:\n  schedule:\nrun: npx dscheck ci\n");
  expect(init().stdout).toContain("has a schedule");
  expect(readdirSync(at(".github/workflows"))).toEqual(["dscheck.yml"]);
});

interface Step {
  readonly uses?: string;
  readonly run?: string;
  readonly if?: string;
  readonly with?: Readonly<Record<string, string>>;
}

interface Workflow {
  readonly permissions: object;
  readonly jobs: {
    readonly check: { readonly "timeout-minutes": number; readonly steps: readonly Step[] };
  };
}

const GATE = "dscheck ci --max-seconds 1500 --weaker-label weaker-gate";

test.each([
  { name: "npm", commands: ["npm ci", `npx --no -- ${GATE}`] },
  {
    name: "pnpm",
    lockFile: "pnpm-lock.yaml",
    commands: ["npm install --global pnpm", "pnpm install --frozen-lockfile", `pnpm exec ${GATE}`],
  },
  {
    name: "a pinned pnpm",
    lockFile: "pnpm-lock.yaml",
    packageManager: "pnpm@10.18.0+sha512.e804f889",
    commands: ["npm install --global pnpm@10.18.0", "pnpm install --frozen-lockfile", `pnpm exec ${GATE}`],
  },
  {
    name: "Yarn 1",
    lockFile: "yarn.lock",
    lock: "# yarn lockfile v1\n",
    commands: ["npm install --global yarn", "yarn install --frozen-lockfile", `yarn run ${GATE}`],
  },
  {
    name: "the latest Yarn",
    lockFile: "yarn.lock",
    commands: ["npm install --global @yarnpkg/cli-dist", "yarn install --immutable", `yarn run ${GATE}`],
  },
  {
    name: "a pinned Yarn",
    lockFile: "yarn.lock",
    packageManager: "yarn@4.9.4",
    commands: [
      "npm install --global @yarnpkg/cli-dist@4.9.4",
      "yarn install --immutable",
      `yarn run ${GATE}`,
    ],
  },
])("the workflow runs the checks with $name", ({ lockFile, lock = "", packageManager, commands }) => {
  if (lockFile !== undefined) scratch.write(lockFile, lock);
  scratch.write("package.json", JSON.stringify({ packageManager, devDependencies: { dscheck: "2.0.0" } }));
  init();
  const workflow = parse(read(".github/workflows/dscheck.yml")) as Workflow;
  expect(workflow.permissions).toEqual({ contents: "read" });
  expect(workflow.jobs.check.steps.flatMap(({ run }) => run ?? [])).toEqual(commands);
});

test.each([
  [
    "pnpm-lock.yaml",
    "",
    "pnpm-workspace.yaml",
    "allowBuilds:\n  esbuild: false\n",
    "pnpm approve-builds '!esbuild'",
  ],
  [
    "yarn.lock",
    "__metadata:\n",
    ".yarnrc.yml",
    "nodeLinker: node-modules\n",
    "yarn config set nodeLinker node-modules",
  ],
])(
  "a project with %s is told the setting that dscheck needs, once",
  (lockFile, lock, settings, made, command) => {
    scratch.write(lockFile, lock);
    expect(init().stdout).toContain(`Next\n  ${command}  `);
    scratch.write(settings, made);
    expect(init().stdout).not.toContain(command);
  },
);

test("Yarn 1 needs no setting", () => {
  scratch.write("yarn.lock", "# yarn lockfile v1\n");
  expect(init().stdout).not.toContain("nodeLinker");
});

test("the workflow keeps the cache of dscheck ci, also when it fails, and has time left for that", () => {
  init();
  const { check } = (parse(read(".github/workflows/dscheck.yml")) as Workflow).jobs;
  const at = check.steps.findIndex(({ uses }) => uses === "actions/cache/restore@v6");
  const [restore, run, save] = check.steps.slice(at) as [Step, Step, Step];
  expect(restore.with?.path).toBe("node_modules/.cache/dscheck");
  expect(Number(/--max-seconds (\d+)/.exec(run.run ?? "")?.[1])).toBeLessThan(60 * check["timeout-minutes"]);
  expect(save).toMatchObject({ uses: "actions/cache/save@v6", if: expect.stringContaining("!cancelled()") });
  expect(restore.with).toEqual({ ...save.with, "restore-keys": "dscheck-" });
  expect(save.with?.key).toMatch(/^dscheck-/);
});

test("in a workspace's member, init writes the workflow at the root, and reports one that GitHub never runs", () => {
  ran(scratch.directory, "git", "init", "-q");
  scratch.write("package.json", '{ "workspaces": ["lock/*"] }');
  scratch.write("yarn.lock", "# yarn lockfile v1\n");
  const own = [".github/workflows/dscheck.yml", "lock/spec/.github/workflows/dscheck.yml"];
  for (const path of own) scratch.write(path, "name: mine\n");
  const printed = init("lock/spec").stdout.replaceAll(/\s+/g, " ");
  expect(printed).toContain(" .github/workflows/dscheck.yml GitHub does not run workflows in a subfolder");
  expect(printed).toContain("Next cd lock/spec yarn install ");
  expect(printed).toContain("Commit ../../yarn.lock too");
  expect(printed).toContain("Also commit ../../.github/workflows/dscheck-lock.spec.yml");
  expect(read(".github/workflows/dscheck-lock.spec.yml")).toContain("working-directory: lock/spec\n");
  expect(JSON.parse(read("lock/spec/package.json"))).toMatchObject({ name: "lock-spec" });
  for (const path of own) expect(read(path)).toBe("name: mine\n");
});

test("init refuses a file as its directory, and two directories", () => {
  scratch.write("file.txt", "");
  expect(init("file.txt")).toEqual({
    code: 151,
    stdout: "",
    stderr: "dscheck: file.txt is a file; give the directory of the project\n",
  });
  expect(init("a", "b").stderr).toBe("dscheck: unexpected argument b; init takes one directory\n");
});

test("a directory that cannot be made is reported in one line", () => {
  scratch.write("file.txt", "");
  const { code, stderr } = init("file.txt/inside");
  expect(code).toBe(153);
  expect(stderr).toMatch(/^dscheck: cannot write file\.txt\/inside: .*\n$/);
});

test(
  "an installation with hard links, as pnpm makes it, is packed as plain files",
  () => {
    linkSync(COMMAND, `${COMMAND}.link`);
    expect(ran(scratch.directory, process.execPath, COMMAND, "init")).toMatchObject({ code: 0, stderr: "" });
    for (const name of ["dscheck.js", "dscheck.js.link"]) {
      const { stdout } = ran(scratch.directory, "tar", "-xOf", PACKED, `package/bin/${name}`);
      expect(stdout).toBe(readFileSync(COMMAND, "utf8"));
    }
  },
  INSTALL_MS,
);
