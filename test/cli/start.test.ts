/** Where dscheck cannot run, it says why in one line. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { BINARY, cleanEnvironment, ROOT, Scratch } from "./binary.ts";

/** Runs a program in a Node.js that says it is another one. */
function ranWith(words: readonly string[], node: string, pnp?: string) {
  const versions = JSON.stringify({ node, pnp });
  const pretend = `Object.defineProperty(process, "versions", { value: { ...process.versions, ...${versions} } });`;
  const { status, stderr } = spawnSync(
    process.execPath,
    ["--import", `data:text/javascript,${encodeURIComponent(pretend)}`, ...words],
    { env: cleanEnvironment(), encoding: "utf8" },
  );
  return { code: status, stderr };
}

const versionWith = (node: string, pnp?: string) => ranWith([BINARY, "--version"], node, pnp);

test.each(["20.19.0", "24.15.0", "25.9.0"])("Node.js %s is refused", (node) => {
  const stderr = `dscheck: requires Node.js 26 or later; found ${node}\n`;
  expect(versionWith(node)).toEqual({ code: 153, stderr });
});

test("the build refuses an older Node.js too, and so does an import of the package", () => {
  const reason = "requires Node.js 26 or later; found 24.15.0\n";
  const build = ranWith([join(ROOT, "scripts/build/build.js")], "24.15.0");
  expect(build).toEqual({ code: 153, stderr: `dscheck: ${reason}` });
  const imported = ranWith([join(ROOT, "dist/index.js")], "24.15.0");
  expect(imported).toEqual({ code: 1, stderr: expect.stringContaining(`Error: dscheck ${reason}`) });
});

test.each(["26.0.0", "100.0.0"])("Node.js %s is not", (node) => {
  expect(versionWith(node)).toEqual({ code: 0, stderr: "" });
});

test("Yarn's Plug'n'Play is refused, with what to do", () => {
  const stderr =
    "dscheck: Yarn Plug'n'Play is not supported; run yarn config set nodeLinker node-modules, then yarn install\n";
  expect(versionWith("26.0.0", "3")).toEqual({ code: 153, stderr });
});

test("package.json asks for the same versions", () => {
  const { engines } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as { engines: unknown };
  expect(engines).toEqual({ node: ">=26" });
});

test.each([
  {
    what: "a clone",
    source: "src",
    stderr: "dscheck: the package is not built; run npm ci in the dscheck directory\n",
  },
  {
    what: "an installed package",
    source: "specs",
    stderr:
      "dscheck: the package was installed without being built; uninstall it, then install it with --ignore-scripts=false\n",
  },
])("$what without dist", ({ source, stderr }) => {
  const scratch = new Scratch();
  scratch.write("package.json", '{ "type": "module" }');
  for (const name of ["bin", source]) mkdirSync(join(scratch.directory, name));
  const binary = join(scratch.directory, "bin/dscheck.js");
  copyFileSync(BINARY, binary);
  const run = spawnSync(process.execPath, [binary], { env: cleanEnvironment(), encoding: "utf8" });
  scratch.remove();
  expect([run.status, run.stderr]).toEqual([153, stderr]);
});
