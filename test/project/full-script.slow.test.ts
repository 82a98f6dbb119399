/** .ci/full, in a copy of the project whose npm and npx only print their arguments. */
import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { ROOT, Scratch } from "../cli/binary.ts";
import { NO_SHELL_SCRIPTS } from "../support/platform.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function writeProgram(name: string, text: string): string {
  const path = scratch.write(name, text);
  chmodSync(path, 0o755);
  return path;
}

const script = writeProgram(".ci/full", readFileSync(join(ROOT, ".ci/full"), "utf8"));
scratch.write("test/nightly/long.test.ts", "");
const PRINT_OR_FAIL = 'echo "$(basename "$0") $*"\neval "$ALSO"\ncase "$*" in *"$FAILING"*) exit 7 ;; esac\n';
for (const name of ["npm", "npx", "spark-submit"])
  writeProgram(`programs/${name}`, `#!/bin/sh\n${PRINT_OR_FAIL}`);
writeProgram(
  "programs/node",
  `#!/bin/sh\n[ "$2" = --eval ] && exec "${process.execPath}" "$@"\n${PRINT_OR_FAIL}`,
);
const TREE = "test/support/resume/tree.mjs";
scratch.write(TREE, readFileSync(join(ROOT, TREE)));
scratch.write(".gitignore", ".vitest/\n");
writeProgram(".ci/wine", `#!/bin/sh\n[ "$1" = --lacks ] && exit\n${PRINT_OR_FAIL}`);

/** `failing` is a part of the arguments of the command that fails. Each command runs the setting ALSO. */
function full(words: readonly string[], failing = "no command", settings = {}) {
  const env = {
    PATH: join(scratch.directory, "programs") + delimiter + process.env.PATH,
    FAILING: failing,
    ...settings,
  };
  const { status, stdout, stderr } = spawnSync(script, words, { env, encoding: "utf8" });
  const [log, results = ""] = stdout.replaceAll(/ \(\d+ s\)/g, "").split("== results\n");
  return { status, log, results: results.trim().split("\n"), stderr };
}

describe.skipIf(NO_SHELL_SCRIPTS)(".ci/full", () => {
  const git = (...words: string[]) => execFileSync("git", words, { cwd: scratch.directory });
  beforeAll(() => {
    git("init", "--quiet");
    git("add", ".");
  });
  beforeEach(() => rmSync(join(scratch.directory, ".vitest"), { recursive: true, force: true }));

  const SKIPPED = "long: skipped, passed earlier on this tree";

  test("skips a part that has passed, unless it starts anew, and resumes a part that has failed", () => {
    const ALSO = '[ -z "$DSCHECK_PASSED_ROWS" ] || echo row >> "$DSCHECK_PASSED_ROWS"';
    full(["long", "suite"], "suite-all", { ALSO });
    const { status, log, results } = full(["long", "suite"]);
    expect([status, results]).toEqual([0, [SKIPPED, "suite: passed, resumed"]]);
    expect(log).not.toContain("test:nightly");
    expect(full(["--anew", "suite"], "suite-all").results).toEqual(["suite: FAILED with code 7"]);
    expect(full(["long", "suite"]).results).toEqual([SKIPPED, "suite: passed"]);
  });

  test("repeats a part after an edit, with a new file or with another setting, but not after git add", () => {
    full(["long"]);
    for (const file of ["test/nightly/long.test.ts", "untracked.ts"]) {
      scratch.write(file, "// An edit.");
      expect(full(["long"]).results).toEqual(["long: passed"]);
    }
    expect(full(["long"], undefined, { DSCHECK_SEED: "1" }).results).toEqual(["long: passed"]);
    git("add", ".");
    expect(full(["long"]).results).toEqual([SKIPPED]);
  });

  test("records nothing if a file is written during the run, even with its old text", () => {
    expect(full(["long"], undefined, { ALSO: "touch .gitignore" }).results).toEqual([
      "long: passed, not recorded because the tree changed during the run",
    ]);
    expect(full(["long"]).results).toEqual(["long: passed"]);
  });

  test("runs only the named parts, and a file of test/nightly is a part", () => {
    const { status, log, results } = full(["suite", "long"]);
    expect(log).toContain("node test/specs/suite-all.js\n");
    expect(log).toContain("npm run --silent test:nightly -- test/nightly/long.test.ts\n");
    expect([status, results]).toEqual([0, ["suite: passed", "long: passed"]]);
  });

  test("fails if the first command of a part fails, and still runs the later parts", () => {
    const { status, results } = full(["seeds", "suite"], "random-models");
    expect([status, results]).toEqual([1, ["seeds: FAILED with code 7", "suite: passed"]]);
  });

  test("installs and tests under Wine, and fails if those tests fail", () => {
    const { status, log, results } = full(["windows"], "test/windows");
    expect(log).toMatch(/^wine npm ci .* --config test\/windows\/vitest.config.ts$/m);
    expect([status, results]).toEqual([1, ["windows: FAILED with code 7"]]);
  });

  test("reports a part that cannot run as skipped, and fails only if the part was named", () => {
    const all = full([]);
    expect(all.results).toContainEqual(expect.stringMatching(/^tlc: skipped, needs .*TLA2TOOLS/));
    expect([all.status, all.results.length]).toEqual([0, 8]);
    expect(full(["tlc"])).toMatchObject({
      status: 1,
      results: [expect.stringMatching(/^tlc: FAILED, needs/)],
    });
  });

  test("refuses an unknown part before it runs any", () => {
    const { status, log, stderr } = full(["suite", "suit"]);
    expect([status, log]).toEqual([2, ""]);
    expect(stderr).toBe(
      '.ci/full: there is no part "suit"; the parts are tests seeds suite tlc libraries spark windows long\n',
    );
  });
});

test("no test can leave the usual form: the full form changes only seeds, sizes, sweeps and processes", () => {
  const asking = readdirSync(join(ROOT, "test"), { recursive: true, encoding: "utf8" })
    .map((name) => name.replaceAll("\\", "/"))
    .filter((name) => /\.(ts|m?js)$/.test(name) && !name.includes("node_modules/"))
    .filter((name) => /\b(IS|DSCHECK)_FULL\b/.test(readFileSync(join(ROOT, "test", name), "utf8")));
  expect(asking.sort()).toEqual(["cli/binary.ts", "support/check.ts", "support/full.ts"]);
});
