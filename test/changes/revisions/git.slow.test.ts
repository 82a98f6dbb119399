/** How dscheck reads real git repositories: moved files, shallow clones, and the variables of hooks. */
import { existsSync, renameSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { mergeBaseWith } from "../../../src/changes/gate/change/merge-base.ts";
import { formerPath } from "../../../src/changes/revisions/former-path.ts";
import { commitNamed, git } from "../../../src/changes/revisions/git.ts";
import { specAtRevision } from "../../../src/changes/revisions/old-spec.ts";
import { locationOf } from "../../../src/cli/init/location.ts";
import { Scratch } from "../../cli/binary.ts";
import { NO_GIT } from "../../support/platform.ts";
import { BAD, GOOD, Repository } from "../gate/repository.ts";

let scratch: Scratch;
let repository: Repository;
beforeEach(({ skip }) => {
  scratch = new Scratch();
  skip(NO_GIT);
  repository = new Repository(scratch, "origin");
  repository.git("config", "user.name", "Test");
  repository.git("config", "user.email", "test@example.org");
});
afterEach(() => {
  vi.unstubAllEnvs();
  scratch.remove();
});

const at = (path: string): string => join(repository.directory, path);
const hashOf = (revision: string): string => commitNamed(revision, repository.directory)!;

function commitOn(branch: string, ...messages: string[]): void {
  repository.git("checkout", "-q", branch);
  for (const message of messages) repository.git("commit", "--allow-empty", "-m", message);
}

function shallowClone(depth: number): string {
  const clone = join(scratch.directory, `depth-${depth}`);
  const url = pathToFileURL(repository.directory).href;
  repository.git("clone", `--depth=${depth}`, "--no-single-branch", "--branch=work", url, clone);
  return clone;
}

test.each([
  ["models/zähler [1].ts", "specs/counter.ts", BAD],
  ["models/counter.ts", "specs/counter.ts", "rewritten"],
  ["models/other.ts", null, "rewritten"],
])("the former path of %s is %s, staged or not", (path, former, text) => {
  repository.git("rm", "specs/counter.ts");
  repository.write(path, text);
  expect(formerPath(path, "HEAD", repository.directory)).toBe(former);
  expect(git(["status", "--porcelain"], repository.directory)).toContain("?? models/");
  repository.git("add", "-A");
  expect(formerPath(path, "HEAD", repository.directory)).toBe(former);
});

test("a copy is a new file", () => {
  repository.write("counter.ts", GOOD);
  expect(formerPath("counter.ts", "HEAD", repository.directory)).toBeNull();
});

test.each([
  ["differ", ["lock", "queue"], ["b", "a"]],
  ["are equal too", ["same", "same"], ["a", "b"]],
])("two equal files that move are paired one to one if their neighbours %s", (_, notes, formers) => {
  for (const [at, folder] of ["a", "b"].entries()) {
    repository.write(`${folder}/counter.ts`, GOOD);
    repository.write(`${folder}/notes.txt`, notes[at]);
  }
  repository.commit("two projects");
  repository.git("mv", "a", "second");
  repository.git("mv", "b", "first");
  expect(
    ["first", "second"].map((now) => formerPath(`${now}/counter.ts`, "HEAD", repository.directory)),
  ).toEqual(formers.map((folder) => `${folder}/counter.ts`));
});

test("a project that moves with a similar one is recognized by its folder", () => {
  for (const folder of ["a", "b"]) repository.write(`${folder}/counter.ts`, GOOD);
  repository.commit("two projects");
  repository.git("rm", "-r", "a", "b");
  repository.write("services/b/counter.ts", GOOD);
  expect(formerPath("services/b/counter.ts", "HEAD", repository.directory)).toBe("b/counter.ts");
});

test("a shallow clone gives the true merge base, or none", () => {
  const fork = hashOf("main");
  repository.git("branch", "work");
  commitOn("work", "a");
  commitOn("main", "b");
  expect(mergeBaseWith(hashOf("main"), shallowClone(1))).toEqual({ kind: "shallow" });
  expect(mergeBaseWith(hashOf("main"), shallowClone(2))).toEqual({ kind: "found", commit: fork });
});

test("an older common commit of a shallow clone is not taken for the merge base", () => {
  const first = hashOf("main");
  repository.git("branch", "side");
  commitOn("main", "fork");
  repository.git("branch", "work");
  commitOn("side", "side");
  commitOn("main", "a", "b", "c");
  repository.git("merge", "side", "-m", "merge");
  const clone = shallowClone(3);
  expect(git(["merge-base", "origin/main", "HEAD"], clone)).toBe(first);
  expect(mergeBaseWith(hashOf("main"), clone)).toEqual({ kind: "shallow" });
});

test("a merge of the base is compared with that base, before its commit and at depth 1", () => {
  repository.git("branch", "work");
  commitOn("main", "a");
  commitOn("work", "b");
  const commit = hashOf("main");
  repository.git("merge", "--no-commit", "main");
  expect(mergeBaseWith(commit, repository.directory)).toEqual({ kind: "found", commit });
  repository.commit("merge");
  expect(mergeBaseWith(commit, shallowClone(1))).toEqual({ kind: "found", commit });
});

test("the variables of a hook do not move the root of the repository", async () => {
  const plain = locationOf(at("specs"));
  vi.stubEnv("GIT_DIR", at(".git"));
  vi.stubEnv("GIT_WORK_TREE", ".");
  expect(locationOf(at("specs"))).toEqual(plain);
  const { path } = await specAtRevision(at("specs/counter.ts"), "HEAD", scratch.directory);
  expect(path).toContain("specs");
});

test("a repository apart from its working tree is found by its variables", () => {
  const apart = join(scratch.directory, "apart.git");
  renameSync(at(".git"), apart);
  vi.stubEnv("GIT_DIR", apart);
  vi.stubEnv("GIT_WORK_TREE", repository.directory);
  expect(git(["rev-parse", "--show-prefix"], at("specs"))).toBe("specs/");
});

test("a worktree inside the main one uses the packages of the main one", async () => {
  repository.write("node_modules/a.js", "");
  repository.git("worktree", "add", "trees/work");
  const { root } = await specAtRevision(at("trees/work/specs/counter.ts"), "HEAD", scratch.directory);
  expect(existsSync(join(root, "../../node_modules/a.js"))).toBe(true);
});
