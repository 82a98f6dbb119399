/** Where `dscheck init` puts a project's workflow, and in which folders the workflow runs. */
import { dirname } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { parse } from "yaml";
import { git } from "../../../src/changes/revisions/git.ts";
import { type Location, locationOf } from "../../../src/cli/init/location.ts";
import {
  nightlyPath,
  nightlyText,
  workflowLacks,
  workflowPath,
  workflowText,
} from "../../../src/cli/init/workflow.ts";
import { IS_WINDOWS, NO_GIT } from "../../support/platform.ts";
import { Scratch } from "../binary.ts";

let scratch: Scratch;
beforeEach(({ skip }) => {
  scratch = new Scratch();
  skip(NO_GIT);
  git(["init", "-q", "-b", "trunk"], scratch.directory);
});
afterEach(() => scratch.remove());

const project = (folder: string): Location => locationOf(dirname(scratch.write(`${folder}/spec.ts`, "")));

test.each([
  ["spec", "./spec"],
  ["1.0", "./1.0"],
  // Windows allows no colon and no star in a name.
  IS_WINDOWS ? ["!it's #1 [a]", "./!it's #1 \\[a]"] : ["!it's: #1 [a]*", "./!it's: #1 \\[a]\\*"],
])("the workflow installs, checks, caches and reports in the folder %s", (folder, pattern) => {
  const location = project(folder);
  const text = workflowText(location);
  const cache = { with: { path: `${pattern}/node_modules/.cache/dscheck` } };
  expect(parse(text).jobs.check.steps.slice(2)).toMatchObject([
    { run: "npm ci", "working-directory": folder },
    cache,
    { run: expect.stringContaining("dscheck ci"), "working-directory": folder },
    cache,
    { with: { path: `${pattern}/dscheck-report` } },
  ]);
  expect(workflowLacks(text, location)).toBeNull();
});

test("projects with similar folders have different workflows, jobs and cache keys", () => {
  const names = [".", "a/b", "a-b", "a.b", "a b", "a,b", "仕様", "模型"].flatMap((folder) => {
    const location = project(folder);
    const { name, steps } = parse(workflowText(location)).jobs.check;
    return [workflowPath(location).replaceAll("../", ""), name, steps[3].with.key];
  });
  expect([...new Set(names)]).toEqual(names);
});

test.each([
  ["package-lock.json", "package.json", '{ "workspaces": ["./{apps,libs}/*/"] }', "npm", "."],
  ["yarn.lock", "package.json", '{ "workspaces": { "packages": ["apps/spec"] } }', "yarn", "."],
  ["pnpm-lock.yaml", "pnpm-workspace.yaml", "packages: [apps/**]", "pnpm", "."],
  ["pnpm-lock.yaml", "pnpm-workspace.yaml", "packages: [apps/*, '!**/spec/**']", "npm", "apps/spec"],
  ["yarn.lock", "package.json", '{ "workspaces": ["*"] }', "npm", "apps/spec"],
  ["package-lock.json", "package.json", "{}", "npm", "apps/spec"],
])("only a member uses the %s at the root (%s: %s)", (lockFile, file, text, name, lockFolder) => {
  scratch.write(lockFile, "");
  scratch.write(file, text);
  const location = project("apps/spec");
  expect(location).toMatchObject({ manager: { name }, lockFolder });
  expect(parse(workflowText(location)).jobs.check.steps[2]["working-directory"] ?? ".").toBe(lockFolder);
});

test("a folder that the repository ignores keeps its workflow", () => {
  scratch.write(".gitignore", "*\n");
  expect(workflowPath(project("spec"))).toBe(".github/workflows/dscheck.yml");
});

test("a user's workflow counts only for the folder that it checks", () => {
  const text = "- run: npx dscheck ci\n  working-directory: ./spec/\n";
  scratch.write(".github/workflows/mine.yaml", text);
  expect(workflowPath(project("spec"))).toBe("../.github/workflows/mine.yaml");
  expect(workflowPath(project("other"))).toBe("../.github/workflows/dscheck-other.yml");
  expect(workflowLacks(text, project("other"))).toContain('has no "working-directory: other"');
});

test("a new workflow asks GitHub for the default branch, and an existing one for the wrong branch is reported", () => {
  const location = project(".");
  const { on, jobs } = parse(workflowText(location));
  expect(on.push.branches).toEqual(["**"]);
  expect(jobs.check.if).toContain("github.ref_name == github.event.repository.default_branch");
  const lacksOn = (branch: string): string | null => {
    git(["symbolic-ref", "refs/remotes/origin/HEAD", `refs/remotes/origin/${branch}`], scratch.directory);
    return workflowLacks("branches: [main]\nrun: npx dscheck ci\n", location);
  };
  expect(lacksOn("main")).toBeNull();
  expect(lacksOn("trunk")).toContain("checks only pushes to main");
});

test("a project with simulations gets a scheduled workflow with a new seed and a larger budget", () => {
  const location = project("spec");
  const { on, jobs } = parse(nightlyText(location));
  expect(on.schedule).toHaveLength(1);
  expect(jobs.explore.steps.at(-2)).toEqual({
    run: expect.stringMatching(/dscheck ci --seed \$\{\{ github.run_number }} --effort 5 /),
    "working-directory": "spec",
  });
  scratch.write(`spec/${nightlyPath(location)}`, nightlyText(location));
  expect(workflowPath(location)).toBe("../.github/workflows/dscheck-spec.yml");
});

test("the gate's workflow has no schedule, and runs again when a label changes", () => {
  expect(parse(workflowText(project("."))).on).toEqual({
    push: { branches: ["**"] },
    pull_request: { types: ["opened", "synchronize", "reopened", "labeled", "unlabeled"] },
    merge_group: null,
  });
});

test("a merge queue gets the check of a pull request, and a push gets another one", () => {
  expect(parse(workflowText(project("."))).jobs.check.name).toMatch(
    /^dscheck on \$\{\{ github.event_name == 'merge_group' && 'pull_request' \|\| github.event_name }}$/,
  );
});
