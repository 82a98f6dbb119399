/** .ci/run and its shards, in a copy of the project whose programs only print their arguments. */
import { spawnSync } from "node:child_process";
import { chmodSync, readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { ROOT, Scratch } from "../cli/binary.ts";
import { NO_SHELL_SCRIPTS } from "../support/platform.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const textOf = (name: string): string => readFileSync(join(ROOT, name), "utf8");
const PRINT_OR_FAIL = `#!/bin/sh
echo "> $(basename "$0") $*$DSCHECK_PASSED_ROWS"
[ "$*" != "$FAILING" ]
`;
for (const name of ["README.md", ".ci/run"]) chmodSync(scratch.write(name, textOf(name)), 0o755);
for (const name of ["programs/npm", "programs/node", ".ci/chromium", ".ci/side-by-side"])
  chmodSync(scratch.write(name, PRINT_OR_FAIL), 0o755);

function run(words: readonly string[], settings = {}) {
  const PATH = join(scratch.directory, "programs") + delimiter + process.env.PATH;
  const options = { env: { PATH, FAILING: "no command", ...settings }, encoding: "utf8" } as const;
  const { status, stdout, stderr } = spawnSync(join(scratch.directory, ".ci/run"), words, options);
  return { status, stderr, commands: [...(stdout.match(/(?<=^> ).*/gm) ?? [])] };
}

describe.skipIf(NO_SHELL_SCRIPTS)(".ci/run", () => {
  test("the shards of the workflow each install, and together run every other command of both tiers once", () => {
    const { strategy, steps } = parse(textOf(".github/workflows/ci.yml")).jobs.test;
    expect(Object.keys(strategy.matrix)).toEqual(["shard"]);
    expect(steps.at(-1)).toEqual({ run: `.ci/run \${{ matrix.shard }}` });
    const afterInstalling = (...words: string[]): string[] => {
      const { status, commands } = run(words);
      expect([status, commands[0]]).toEqual([0, "npm ci"]);
      return commands.slice(1).filter((command) => command !== "npm run --silent build");
    };
    const shards: string[] = strategy.matrix.shard;
    const slow = shards.filter((shard) => shard.startsWith("slow-"));
    expect(slow.length).toBeGreaterThan(1);
    const expected = afterInstalling("all").flatMap((command) =>
      command.includes("test:slow")
        ? slow.map((_, at) => `${command} --shard=${at + 1}/${slow.length}`)
        : command,
    );
    expect(shards.flatMap((shard) => afterInstalling(shard))).toEqual(expected);
  });

  test("the short tier filters only the slow tests and the smoke tests, and always runs the same commands", () => {
    expect(run([]).commands).toEqual([
      "npm ci",
      "npm test",
      "npm run --silent lint",
      "chromium ",
      "side-by-side npm run docs npm run types .ci/linters npm run test:browser -- --tags-filter=!costly",
      "npm run --silent test:slow -- --tags-filter=!costly",
      "node --single-threaded-gc test/specs/suite-sample.js --smoke",
    ]);
  });

  test("both tiers together filter nothing", () => {
    expect(run(["all"]).commands.join("\n")).not.toMatch(/tags-filter|smoke/);
  });

  test("keeps the time of each step in a file, also after a failure", () => {
    run([], { FAILING: "run --silent lint" });
    const times = readFileSync(join(scratch.directory, ".vitest/times.txt"), "utf8");
    expect(times.match(/(?<=^ +\d+ s {2}== ).*/gm)?.slice(1)).toEqual([
      "npm ci && npm test",
      "formatting and lint: npm run lint",
    ]);
  });

  test.each([[[]], [["all"]], [["quick"]]])("with %j it ends at the first command that fails", (words) => {
    expect(run(words, { FAILING: "test" })).toMatchObject({ status: 1, commands: ["npm ci", "npm test"] });
  });

  test("hides a record of .ci/full from its commands", () => {
    expect(run([], { DSCHECK_PASSED_ROWS: "tests.rows" })).toEqual(run([]));
  });

  test("refuses an unknown shard", () => {
    expect(run(["slow"])).toEqual({
      status: 2,
      commands: [],
      stderr: expect.stringContaining('no shard "slow"'),
    });
  });
});
