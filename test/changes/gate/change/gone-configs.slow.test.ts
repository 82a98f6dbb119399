/** A deleted file was a configuration only if it has a default name, or if its default export is one. */
import { existsSync, renameSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import type { OutlineChange } from "../../../../src/changes/diff/outline/change.ts";
import { dscheck, type Ran } from "../../../cli/binary.ts";
import { configOf, LARGE, queueRepository } from "../queue.ts";
import { OUTSIDE, type Repository } from "../repository.ts";

const IMPORT = 'import { defineConfig } from "dscheck";';
const MAKE = `${IMPORT} export const make = () => defineConfig({ checks: [{ spec: "../queue.ts" }] });`;
const MADE = 'import { make } from "../make.ts"; export default make();';

/** The running configuration is `gate.ts`. */
function repositoryWith(files: Readonly<Record<string, string>>): Repository {
  const repository = queueRepository([LARGE]);
  repository.git("mv", "dscheck.config.ts", "gate.ts");
  for (const [name, text] of Object.entries({ "make.ts": MAKE, ...files })) repository.write(name, text);
  repository.commit("scripts");
  return repository;
}

function gate(directory: string, base: string): Ran {
  const words = ["ci", "--config", "gate.ts", "--base", base, "--fail-on-weaker", "--format", "json"];
  return dscheck([...words, "--workers", "1"], directory, OUTSIDE);
}

function goneIn(directory: string, base = "main"): string[] {
  const { changes } = JSON.parse(gate(directory, base).stdout) as { changes: OutlineChange[] };
  return changes.flatMap(({ kind, name, isWeaker }) => (kind === "configuration" && isWeaker ? name : []));
}

function goneAfterRemoving(files: Readonly<Record<string, string>>): string[] {
  const repository = repositoryWith(files);
  repository.git("rm", ...Object.keys(files));
  return goneIn(repository.directory);
}

test("a deleted helper, or a namesake of the configuration, was no configuration", () => {
  const files = {
    "a/gate.ts": "export const port = 8080;",
    "b/gate.ts": "export default { port: 8080 };",
    "c/named.ts": MAKE,
    "c/default.ts": `${IMPORT} export default (checks) => defineConfig({ checks });`,
    "c/broken.ts": 'import view from "missing"; export default view;',
  };
  expect(goneAfterRemoving(files)).toEqual([]);
});

test("a deleted configuration is found under any name, however it is made", () => {
  const files = {
    "a/common.js": 'module.exports = require("../make.ts").make();',
    "a/direct.ts": configOf([LARGE]),
    "a/helped.ts": MADE,
    "a/listed.ts":
      'import * as all from "dscheck"; const one = all.defineConfig({}); export { one as default };',
    "a/passed-on.ts": 'export { default } from "../gate.ts";',
  };
  expect(goneAfterRemoving(files)).toEqual(Object.keys(files));
});

test("a deleted script that may be a configuration counts as one if it cannot be loaded", () => {
  const files = {
    "a/gate.ts": 'import { make } from "missing"; export default make();',
    "a/throwing.ts": `${MADE} throw new Error("no token");`,
    "b/dscheck.config.ts": "(",
  };
  expect(goneAfterRemoving(files)).toEqual(Object.keys(files));
});

test("a deleted script does not run if it cannot be a configuration", () => {
  const repository = repositoryWith({});
  const trace = join(repository.directory, "has-run");
  const writing = `import { writeFileSync } from "node:fs"; writeFileSync(${JSON.stringify(trace)}, "");`;
  repository.write("deploy.ts", `${writing} export default 1;`);
  repository.write("report.ts", `${writing} import "./gate.ts";`);
  repository.commit("more scripts");
  repository.git("rm", "deploy.ts", "report.ts");
  expect(goneIn(repository.directory)).toEqual([]);
  expect(existsSync(trace)).toBe(false);
});

test("a configuration has moved only if the new file is one too", () => {
  const repository = repositoryWith({ "a/nightly.ts": MADE });
  repository.git("mv", "a", "b");
  expect(goneIn(repository.directory)).toEqual([]);
  repository.write("b/nightly.ts", MADE.replace("make()", "make"));
  expect(goneIn(repository.directory)).toEqual(["a/nightly.ts"]);
});

test("a partial clone fetches a deleted script, and does not pass without its text", () => {
  const repository = repositoryWith({ "a/nightly.ts": MADE });
  repository.git("rm", "a/nightly.ts");
  repository.commit("removal");
  repository.git("config", "uploadpack.allowFilter", "true");
  const [online, offline] = ["online", "offline"].map((name) => join(repository.directory, "..", name));
  for (const clone of [online, offline])
    repository.git("clone", "--filter=blob:none", pathToFileURL(repository.directory).href, clone);
  expect(goneIn(online, "HEAD~")).toEqual(["a/nightly.ts"]);
  renameSync(repository.directory, `${repository.directory}-gone`);
  expect(gate(offline, "HEAD~")).toMatchObject({
    code: 151,
    stderr: expect.stringContaining("lacks the old content of a/nightly.ts"),
  });
});
