/** Modules that use their own place on the disk, and packages that only Node.js can load. */
import { copyFileSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { dscheck, ROOT, Scratch, specText } from "../../cli/binary.ts";

let scratch: Scratch;
beforeEach(() => {
  scratch = new Scratch();
});
afterEach(() => scratch.remove());

const OUTSIDE_GITHUB = {
  GITHUB_ACTIONS: "",
  GITHUB_STEP_SUMMARY: "",
  GITHUB_OUTPUT: "",
  GITHUB_BASE_REF: "",
};
const run = (...words: string[]) => dscheck([...words, "--workers", "1"], scratch.directory, OUTSIDE_GITHUB);

/** Writes these files, and a spec that holds if `before` gives `value` the value 3. */
function project(before: string, files: Readonly<Record<string, string>>): void {
  const model = 'm.invariant("Three", (s) => !s.get(on) || Number(value) === 3);';
  scratch.write("spec.ts", specText({ before, model }));
  scratch.write(
    "dscheck.config.ts",
    'import { defineConfig } from "dscheck"; export default defineConfig({ checks: [{ spec: "spec.ts" }] });',
  );
  for (const [name, text] of Object.entries(files)) scratch.write(name, text);
}

const FROM_LIB = 'import { value } from "./lib/value.ts";';
const FROM_PACKAGE = 'import { value } from "three";';
const READS_BESIDE = 'exports.value = require("fs").readFileSync(__dirname + "/value.txt", "utf8");';

test.for([
  'new URL("./value.txt", import.meta.url)',
  'import.meta.dirname + "/value.txt"',
  'import.meta.filename.replace(/ts$/, "txt")',
  'new URL(import.meta.resolve("./value.txt"))',
  '({ __dirname }).__dirname + "/value.txt"',
])("a module reads the file beside it by %s", (path) => {
  const code = `import { readFileSync } from "node:fs"; export const value = readFileSync(${path}, "utf8");`;
  project(FROM_LIB, { "lib/value.ts": code, "lib/value.txt": "3" });
  expect(run("spec.ts").code).toBe(EXIT.ok);
});

test.for([
  ["a computed require", 'const name = "./3.js"; exports.value = require(name).value;'],
  ["require.resolve", 'exports.value = require(require.resolve("./3.js")).value;'],
  ["a function that requires a missing package", 'exports.value = 3; exports.f = () => require("missing");'],
  ["syntax that a module forbids", "with ({ three: 3 }) exports.value = three;"],
  ["a computed import", 'const name = "./3.js"; export const { value } = await import(name);'],
])("a package loads with %s", ([, code]) => {
  project(FROM_PACKAGE, {
    "node_modules/three/index.js": code,
    "node_modules/three/3.js": "exports.value = 3;",
  });
  expect(run("spec.ts")).toMatchObject({ code: EXIT.ok, stderr: "" });
});

/** The test runner's own addon for this platform. */
function someAddon(): string {
  const folder = join(ROOT, "node_modules", "@rolldown");
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return join(folder, names.find((name) => name.endsWith(".node") && !name.includes("musl"))!);
}

test("a package finds its native addon beside the file that a stack trace names", () => {
  project(FROM_PACKAGE, {
    "node_modules/three/index.js": 'exports.value = Object.keys(require("loader")()).length > 0 ? 3 : 0;',
    "node_modules/loader/index.js": `module.exports = () => {
      const before = Error.prepareStackTrace;
      Error.prepareStackTrace = (_, frames) => frames.map((frame) => frame.getFileName());
      const caller = new Error().stack.find((name) => name !== __filename);
      Error.prepareStackTrace = before;
      return require(require("path").join(caller, "../build/addon.node"));
    };`,
  });
  mkdirSync(join(scratch.directory, "node_modules/three/build"));
  copyFileSync(someAddon(), join(scratch.directory, "node_modules/three/build/addon.node"));
  expect(run("spec.ts")).toMatchObject({ code: EXIT.ok, stderr: "" });
});

test("a module that throws while it formats stack traces gets an ordinary error", () => {
  project(FROM_PACKAGE, {
    "node_modules/three/index.js": `exports.value = 3;
    Error.prepareStackTrace = () => { throw new Error("no format"); };
    throw new Error("no addon");`,
  });
  expect(run("spec.ts")).toMatchObject({ code: EXIT.spec, stderr: expect.stringContaining("no addon") });
});

const inGate = (): unknown[] => {
  const [{ verdict, cached }] = JSON.parse(run("ci", "--format", "json").stdout).checks;
  return [verdict, cached];
};

test("the cache and a checkpoint notice an edit of a package's data file", () => {
  project(FROM_PACKAGE, { "node_modules/three/index.js": READS_BESIDE, "node_modules/three/value.txt": "3" });
  expect([inGate(), inGate()]).toEqual([
    ["holds", false],
    ["holds", true],
  ]);
  expect(run("spec.ts", "--checkpoint", "saved", "--max-states", "1").stderr).toContain("saved; resume with");
  scratch.write("node_modules/three/value.txt", "4");
  expect(inGate()).toEqual(["violated", false]);
  expect(run("resume", "saved").stderr).toMatch(/was written before node_modules.three was changed/);
});

test("a spec that gives its place to a package that reads files is never cached", () => {
  project('import { read } from "reader"; const value = read(new URL("value.txt", import.meta.url));', {
    "node_modules/reader/index.js": 'exports.read = (file) => require("fs").readFileSync(file, "utf8");',
    "value.txt": "3",
  });
  expect(inGate()).toEqual(["holds", false]);
  scratch.write("value.txt", "4");
  expect(inGate()).toEqual(["violated", false]);
});

test("a spec that uses its place but cannot read files is cached", () => {
  project('const value = import.meta.url.endsWith("/spec.ts") ? 3 : 0;', {});
  expect([inGate(), inGate()]).toEqual([
    ["holds", false],
    ["holds", true],
  ]);
});
