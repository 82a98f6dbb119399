/**
 * Stored searches whose first states are wrong, because a release misread their specs. Continuing one of them would give
 * a false HOLDS. In `corrected`, `saved` is from 0.3.0, and the two limits, `mailbox` and `reconnect` from 0.4.0.
 * `continued` is `saved` after 0.4.0 has wrongly continued it. In `won-pre-vote`, 0.5.0 has stored a false violation.
 */
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { ENGINE } from "../../../src/base/formats.ts";
import { cleanEnvironment, dscheck, ROOT, Scratch } from "../../cli/binary.ts";
import { install } from "../../support/install.mjs";
import { ofOtherBuild } from "../../support/other-build.ts";

let scratch: Scratch;
beforeEach(() => {
  scratch = new Scratch();
  cpSync(join(ROOT, "test/compat/stored/corrected"), scratch.directory, { recursive: true });
});
afterEach(() => scratch.remove());

function resumed(directory: string) {
  const { code, stdout, stderr } = dscheck(["resume", directory, "--format", "json"], scratch.directory);
  const [{ property, trace }] = JSON.parse(stdout).violations;
  return { code, property, steps: trace.length - 1, stderr };
}

function resumedInProject(directory: string) {
  const words = [install(ROOT, scratch.directory), "resume", directory, "--format", "json"];
  const options = { cwd: scratch.directory, env: cleanEnvironment(), encoding: "utf8" } as const;
  return spawnSync(process.execPath, words, options);
}

test.each([
  ["saved", "NoEarlyQuorum", "comparisons of sets of ids"],
  ["continued", "NoEarlyQuorum", "comparisons of sets of ids"],
  ["default-limit", "NoneAboveOne", "default values of a callback's parameters"],
])("the search in %s restarts, and finds that %s is violated", (directory, property, correction) => {
  const { stderr, ...found } = resumed(directory);
  expect(found).toEqual({ code: 12, property, steps: 2 });
  expect(stderr).toContain(`corrections to: ${correction}\ndscheck: the search restarts`);
  expect(stderr).not.toContain("continues");
});

test("repeating the first levels reveals a correction that no list names", () => {
  const manifest = join(scratch.directory, "saved/checkpoint.json");
  const other = { engine: ENGINE, about: { version: "9.9.9" } };
  writeFileSync(manifest, ofOtherBuild(readFileSync(manifest, "utf8"), other));
  const { stderr, ...found } = resumed("saved");
  expect(found).toEqual({ code: 12, property: "NoEarlyQuorum", steps: 2 });
  expect(stderr).toContain("does not agree with this version of dscheck: NoEarlyQuorum now fails");
  expect(stderr).not.toContain("continues");
});

test("an optional parameter, which the bundle does not show, gives the model another schema", () => {
  const modelIn = (directory: string) =>
    JSON.parse(readFileSync(join(scratch.directory, directory, "checkpoint.json"), "utf8")).search.model;
  const words = ["optional-limit.ts", "--continue", "--checkpoint", "new", "--max-states", "100"];
  dscheck(words, scratch.directory);
  expect(modelIn("new")).toEqual({ ...modelIn("optional-limit"), corrected: ["optional parameters"] });
  expect(resumed("optional-limit")).toMatchObject({ code: 12, property: "NoneAboveOne", steps: 2 });
});

test("a warning that 0.4.0 has stored becomes a note, although the remaining states do not show it", { tags: "costly" }, () => {
  const { code, stdout, stderr } = dscheck(["resume", "mailbox", "--format", "json"], scratch.directory);
  expect([code, stderr]).toEqual([150, expect.stringContaining("the search continues")]);
  expect(JSON.parse(stdout).notes).toMatchObject([{ kind: "mailbox", name: "Get" }]);
});

test("the search of a library whose idle connections never closed restarts, and finds the bug", { tags: "costly" }, () => {
  const { stdout, stderr } = resumedInProject("reconnect");
  expect(JSON.parse(stdout).violations).toMatchObject([{ property: "TermGrows", steps: 3 }]);
  expect(stderr).toContain("the search restarts");
  expect(stderr).not.toContain("continues");
});

test("a search with a false violation of Availability restarts and holds, and the old checkpoint stays", { tags: "costly" }, () => {
  const manifest = join(scratch.directory, "won-pre-vote/checkpoint.json");
  const before = readFileSync(manifest, "utf8");
  const { stdout, stderr } = resumedInProject("won-pre-vote");
  expect(JSON.parse(stdout)).toMatchObject({ verdict: "in-doubt", violations: [], states: { distinct: 192 } });
  expect(stderr).toContain("won and refused pre-votes\ndscheck: the search restarts");
  expect(readFileSync(manifest, "utf8")).toBe(before);
});

test("a search of 0.6.0 with a module restarts, and checks the lemma that it lacked", { tags: "costly" }, () => {
  const { stdout, stderr } = resumedInProject("lost-commands");
  expect(JSON.parse(stdout).violations).toMatchObject([{ property: "MachineIsFromLog" }]);
  expect(stderr).toContain("the properties of Raft's modules\ndscheck: the search restarts");
});
