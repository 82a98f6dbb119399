/** `npm run bench -- --against REVISION`: what it measures, builds and prints, without its long cases. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { distinctIn } from "../../bench/against.js";
import { type Case, contestsOf } from "../../bench/cases.js";
import { measuredRun } from "../../bench/measured-run.js";
import { ratioTable } from "../../bench/ratios.js";
import { withRevision } from "../../bench/revision.js";
import { Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const never = new AbortController().signal;

test("ratios are taken within pairs, and their median, least and greatest are shown beside the target", () => {
  const run = (wallSeconds: number, cpuSeconds: number, distinct = 1000) => ({
    wallSeconds,
    cpuSeconds,
    distinct,
  });
  const table = ratioTable([
    {
      label: "slow machine in the second pair",
      pairs: [
        { old: run(8, 10), new: run(2, 5) },
        { old: run(90, 12), new: run(30, 4) },
        { old: run(10, 9), new: run(2, 9) },
      ],
      targets: { wallSeconds: 8 },
    },
    { label: "fewer states", pairs: [{ old: run(3, 3), new: run(1, 2, 10) }], targets: {} },
  ]);
  expect(`\n${table}\n`).toBe(`
  time    old s    new s  old/new      min      max   target
slow machine in the second pair
  wall    10.00     2.00     4.00     3.00     5.00        8
  CPU     10.00     5.00     2.00     1.00     3.00
fewer states
  wall     3.00     1.00     3.00     3.00     3.00
  CPU      3.00     2.00     1.50     1.50     1.50
  distinct states: old 1,000, new 10
`);
});

test("the median of an even number of pairs lies between the middle two", () => {
  const pairs = [1, 8, 2, 4].map((old) => ({
    old: { wallSeconds: old, cpuSeconds: old, distinct: 1 },
    new: { wallSeconds: 1, cpuSeconds: 1, distinct: 1 },
  }));
  expect(ratioTable([{ label: "", pairs, targets: {} }])).toContain(
    "3.00     1.00     3.00     1.00     8.00",
  );
});

test("distinct states are those of the check, or of all models of the suite", () => {
  expect(distinctIn('{ "states": { "distinct": 12, "generated": 30 } }')).toBe(12);
  expect(distinctIn('{ "models": 2, "rows": [{ "distinct": 5 }, { "distinct": 7 }] }')).toBe(12);
});

test("CPU time includes the threads of a grandchild process", { tags: "costly" }, async () => {
  const busy = `const { Worker } = require("node:worker_threads");
    new Worker("while (process.cpuUsage().user < 400_000);", { eval: true });`;
  const parent = `console.log("out"); require("node:child_process").spawnSync(process.execPath, ["-e", ${JSON.stringify(busy)}]);
    process.exitCode = 3;`;
  const run = await measuredRun([process.execPath, "-e", parent], { cwd: scratch.directory, signal: never });
  expect(run).toMatchObject({ code: 3, output: "out\n" });
  // A tick of the system's clock may be missing in each time.
  expect(run.cpuSeconds).toBeGreaterThan(0.37);
});

test("an interrupt ends the command and what it has started", async () => {
  const interrupt = new AbortController();
  const stopped = new Error("stopped");
  const running = measuredRun(["sh", "-c", "sleep 1000 | sleep 1000"], {
    cwd: scratch.directory,
    signal: interrupt.signal,
  });
  interrupt.abort(stopped);
  await expect(running).rejects.toBe(stopped);
});

test("another revision is built in a tree of its own, which is gone afterwards, also after an error", async () => {
  const repository = join(scratch.directory, "repository");
  const packages = scratch.write("repository/node_modules/some/index.js", "");
  scratch.write("repository/.gitignore", "node_modules\nbuilt\n");
  scratch.write("repository/package-lock.json", "{}");
  scratch.write("repository/text", "old");
  scratch.write("repository/package.json", JSON.stringify({ scripts: { build: "cp text built" } }));
  const git = (...words: string[]) => {
    const identity = ["-c", "user.name=Test", "-c", "user.email=test@example.org"];
    const { status, stdout } = spawnSync("git", [...identity, ...words], {
      cwd: repository,
      encoding: "utf8",
    });
    expect(status).toBe(0);
    return stdout;
  };
  git("init", "--quiet");
  git("add", ".");
  git("commit", "--quiet", "--message", "old");
  writeFileSync(join(repository, "text"), "new");

  const trees: string[] = [];
  const built = await withRevision(repository, "HEAD", never, async (tree) => {
    trees.push(tree);
    expect(existsSync(join(tree, "node_modules/some/index.js"))).toBe(true);
    return readFileSync(join(tree, "built"), "utf8");
  });
  expect(built).toBe("old");
  const failing = withRevision(repository, "HEAD", never, async (tree) => {
    trees.push(tree);
    throw new Error("no");
  });
  await expect(failing).rejects.toThrow("no");

  expect(trees.map((tree) => existsSync(tree))).toEqual([false, false]);
  expect(git("worktree", "list").trim().split("\n")).toHaveLength(1);
  expect(existsSync(packages)).toBe(true);
  expect(existsSync(join(repository, "built"))).toBe(false);
});

test("each side can have its own options, and quick bounds have no targets", () => {
  const one: Case = {
    name: "one",
    command: ["one.ts"],
    parameters: { nodes: 5, requests: 2 },
    quick: { nodes: 1 },
    new: ["--set", "late=0"],
    targets: { 2: { wallSeconds: 8 }, any: { cpuSeconds: 2 } },
  };
  const more = { old: ["--slow"], new: [] };
  const [two, single] = contestsOf(one, { workers: [2, 1], quick: false, more });
  expect(two?.commands.old.join(" ")).toBe("one.ts --set nodes=5 --set requests=2 --workers 2 --slow");
  expect(two?.commands.new.join(" ")).toBe("one.ts --set nodes=5 --set requests=2 --workers 2 --set late=0");
  expect([two?.targets, single?.targets]).toEqual([{ wallSeconds: 8, cpuSeconds: 2 }, { cpuSeconds: 2 }]);

  const [quick] = contestsOf(one, { workers: [1], quick: true, more });
  expect(quick?.commands.old.join(" ")).toBe("one.ts --set nodes=1 --set requests=2 --workers 1 --slow");
  expect(quick?.targets).toEqual({});
});
