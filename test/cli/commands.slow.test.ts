/** One run of `init` and of `resume` in a process of its own. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { shellWord } from "../../src/base/os/shell.ts";
import { inNewProcess, type Ran, Scratch } from "./binary.ts";
import { COUNTER } from "./counter-text.ts";
import { WRITTEN } from "./init/written-project.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const at = (...names: string[]): string => join(scratch.directory, ...names);
const run = (...words: string[]): Ran => inNewProcess(words, scratch.directory);

test("init writes a project into a new directory, and says what comes next", { tags: "costly" }, () => {
  const { code, stdout, stderr } = run("init", "new project");
  expect([code, stderr]).toEqual([0, ""]);
  expect(stdout).toBe(`Wrote
  package.json                           adds dscheck 2.0.0 and a "check" script
  vendor/dscheck-2.0.0.tgz               the copy of dscheck to install
  specs/lock-service.ts                  an example spec: a lock that expires
  dscheck.config.ts                      the checks that dscheck ci runs
  README.md                              explains how to run and extend checks
  .agents/skills/dscheck/SKILL.md        instructions for coding agents
  .github/workflows/dscheck.yml          runs dscheck ci in GitHub Actions
  .github/workflows/nightly-dscheck.yml  takes new random walks every night
  tsconfig.json                          TypeScript settings for your editor
  .gitignore                             keeps packages and reports out of git

Next
  cd ${shellWord("new project")}
  npm install
  npx dscheck specs/lock-service.ts  find a counterexample
  npx dscheck ci                     run all checks in dscheck.config.ts

Commit package-lock.json too: CI installs the package versions listed in that file.
No git repository tracks this folder yet. If it becomes a subfolder of one, run dscheck init again.
For TLA+ specs, see node_modules/dscheck/docs/language/TLA.md.
`);
  expect(WRITTEN.filter((path) => !existsSync(at("new project", path)))).toEqual([]);
  expect(JSON.parse(readFileSync(at("new project", "package.json"), "utf8"))).toMatchObject({
    name: "new-project",
    type: "module",
    scripts: { check: "dscheck ci" },
  });
});

test("--checkpoint saves a search that stops at a limit, and resume finishes and removes it", () => {
  scratch.write("counter.ts", COUNTER);
  const kept = at("kept");
  const states = (): number => JSON.parse(readFileSync(join(kept, "checkpoint.json"), "utf8")).states;
  const first = run(
    "counter.ts",
    "--checkpoint",
    "kept",
    "--max-states",
    "500",
    "--expect",
    "violated:Small",
  );
  expect(first.code).toBe(152);
  expect(first.stderr).toMatch(/^dscheck: 5\d\d states are saved; resume with: npx dscheck resume kept\n$/);
  expect(states()).toBeGreaterThanOrEqual(500);
  const second = run("resume", "kept", "--max-states", "900", "--workers", "3");
  expect(second.code).toBe(152);
  expect(states()).toBeGreaterThanOrEqual(900);
  const last = run("resume", "kept", "--quiet");
  expect(last).toMatchObject({ code: 0, stderr: "" });
  expect(last.stdout).toContain("VIOLATED: invariant Small after 2,000 steps");
  expect(existsSync(kept)).toBe(false);
});

test("resume keeps the limit on memory and the interval of checkpoints, and accepts others", () => {
  const stored = (): unknown =>
    JSON.parse(readFileSync(at("limited/checkpoint.json"), "utf8")).about.resources;
  scratch.write("counter.ts", COUNTER);
  const resources = ["--max-memory", "300MiB", "--checkpoint-minutes", "3"];
  run("counter.ts", "--checkpoint", "limited", "--max-states", "300", ...resources);
  expect(run("resume", "limited", "--max-states", "600").stderr).toMatch(/ 6\d\d states are saved/);
  expect(stored()).toEqual({ maxMemory: "300MiB", checkpointMinutes: "3" });
  run("resume", "limited", "--max-states", "900", "--max-memory", "400MiB");
  expect(stored()).toEqual({ maxMemory: "400MiB", checkpointMinutes: "3" });
});
