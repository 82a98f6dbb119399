/** What is published: the check of a tag, the steps of the workflow, and a manifest that npm need not correct. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { parse } from "yaml";
import { FROZEN_VERSIONS } from "../../scripts/frozen/releases.js";
import { ENGINE } from "../../src/base/formats.ts";
import { cleanEnvironment, ROOT, Scratch } from "../cli/binary.ts";
import { NO_SHELL_SCRIPTS } from "../support/platform.ts";

let scratch = new Scratch();
afterEach(() => {
  scratch.remove();
  scratch = new Scratch();
});

test.skipIf(NO_SHELL_SCRIPTS).each([
  ["v1.2.3", "## 1.2.3, 2024-02-29", null],
  ["v1.2.4", "## 1.2.3, 2024-02-29", "v1.2.4: package.json has version 1.2.3, whose tag is v1.2.3\n"],
  ["v1.2.3", "## 1.2.2, 2024-02-29", 'v1.2.3: CHANGELOG.md has no line "## 1.2.3, YYYY-MM-DD"\n'],
  [
    "v1.2.3",
    "## 1.2.3, unreleased",
    'v1.2.3: CHANGELOG.md says "## 1.2.3, unreleased"; write the date of the release\n',
  ],
])("a tag is released if the package and the changelog have it: %s, %s", (tag, heading, refusal) => {
  mkdirSync(join(scratch.directory, ".ci"));
  copyFileSync(join(ROOT, ".ci/released"), join(scratch.directory, ".ci/released"));
  scratch.write("package.json", '{ "version": "1.2.3" }');
  scratch.write("CHANGELOG.md", `# Changelog\n\n${heading}\n`);
  const { status, stderr } = spawnSync(join(scratch.directory, ".ci/released"), [tag], { encoding: "utf8" });
  expect([status, stderr]).toEqual(refusal === null ? [0, ""] : [1, refusal]);
});

test("each of the changelog's two releases opens with at most five highlights, and then its upgrade steps", () => {
  const [, ...releases] = readFileSync(join(ROOT, "CHANGELOG.md"), "utf8").split(/^## /m);
  expect(releases).toHaveLength(2);
  for (const release of releases) {
    const [, title, highlights] = release.split("\n\n");
    expect(title).toBe("Highlights:");
    expect(highlights.match(/^- /gm)!.length).toBeLessThanOrEqual(5);
    expect(release.match(/^### .*/gm)).toEqual([
      expect.stringMatching(/^### Upgrade steps/),
      "### Corrected verdicts",
    ]);
  }
});

test("the changelog has the steps from the last release, and the manual today's engine number", () => {
  const [last] = FROZEN_VERSIONS.filter((version) => /^[\d.]+$/.test(version)).sort((a, b) =>
    b.localeCompare(a, "en", { numeric: true }),
  );
  expect(readFileSync(join(ROOT, "CHANGELOG.md"), "utf8")).toContain(`Each row is one break since ${last}.`);
  const page = readFileSync(join(ROOT, "docs/commands/LONG-SEARCHES.md"), "utf8");
  expect(/\*engine number\*, which is now (\d+)/.exec(page)?.[1]).toBe(String(ENGINE));
});

interface Job {
  readonly permissions?: object;
  readonly steps: readonly { readonly run?: string; readonly uses?: string }[];
}

test("only the job that runs no code of others may publish", () => {
  const workflow = parse(readFileSync(join(ROOT, ".github/workflows/release.yml"), "utf8")) as {
    readonly permissions: object;
    readonly jobs: { readonly pack: Job; readonly publish: Job };
  };
  const { pack, publish } = workflow.jobs;
  expect([workflow.permissions, pack.permissions]).toEqual([{ contents: "read" }, undefined]);
  expect(publish.permissions).toEqual({ "id-token": "write" });
  expect(publish.steps.flatMap(({ run }) => run ?? [])).toEqual([
    "npm publish --provenance --access public ./dscheck-*.tgz",
  ]);
  for (const { uses } of [...pack.steps, ...publish.steps])
    if (uses !== undefined) expect(uses).toMatch(/@[0-9a-f]{40}$/);
});

test("a release waits for the full form of the tests, which may not publish", () => {
  const { jobs } = parse(readFileSync(join(ROOT, ".github/workflows/release.yml"), "utf8")) as {
    readonly jobs: Readonly<Record<string, Job>>;
  };
  expect(jobs.publish).toMatchObject({ needs: ["pack", "full-tests"] });
  expect(jobs["full-tests"].steps).toContainEqual({ run: ".ci/full --anew tests suite" });
  expect(jobs["full-tests"].permissions).toBeUndefined();
});

test("npm has nothing to correct in package.json when it publishes", () => {
  const text = readFileSync(join(ROOT, "package.json"), "utf8");
  const file = scratch.write("package.json", text);
  scratch.write("bin/dscheck.js", "");
  const env = { ...cleanEnvironment(), npm_config_update_notifier: "false" };
  const fix = spawnSync("npm pkg fix", { shell: true, cwd: scratch.directory, env, encoding: "utf8" });
  expect([fix.status, fix.stderr]).toEqual([0, ""]);
  expect(readFileSync(file, "utf8")).toBe(text);
});
