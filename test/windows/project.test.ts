/** A new user's project. The later tests use the project that the first one creates. */
import { spawnSync } from "node:child_process";
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { DSCHECK, foreignFolder, Terminal } from "./terminal.ts";

const folder = foreignFolder();
const project = new Terminal(join(folder, "my-raft"));

test("init creates a project that npm installs", () => {
  new Terminal().run(`${DSCHECK} init "${project.directory}" --pattern paper-raft`);
  project.run("npm install --no-audit --prefer-offline");
  expect(project.run("npx dscheck --version").stdout).toMatch(/\d+\.\d+\.\d+/);
});

test("init copies a dscheck that is installed in a path that is not ASCII", () => {
  project.run("npx dscheck init ../second");
  const [first, second] = ["my-raft", "second"].map((name) => {
    const vendor = join(folder, name, "vendor");
    return readFileSync(join(vendor, readdirSync(vendor)[0]));
  });
  expect(second.equals(first), "both projects have the same package").toBe(true);
});

test("the gate of that second project passes", () => {
  const second = new Terminal(join(folder, "second"));
  second.run("npm install --no-audit --prefer-offline");
  expect(second.run("npx dscheck ci").stdout).toMatch(/^(\d+) of \1 checks as expected/m);
});

test("the gate of Raft fails after the README's mistake, saved with CRLF", () => {
  const spec = join(project.directory, "specs/raft.ts");
  writeFileSync(spec, readFileSync(spec, "utf8").replace(" && isUpToDate", "").replaceAll("\n", "\r\n"));
  const { stdout } = project.run("npx dscheck ci --fail-fast", 1);
  expect(stdout).toContain("VIOLATED: invariant LeaderCompleteness");
});

test("the compiler reports a type error", () => {
  const spec = readFileSync(new URL("fixtures/grid.ts", import.meta.url), "utf8");
  writeFileSync(join(project.directory, "typo.ts"), `${spec}\nexport const size: number = "3";\n`);
  const { stdout } = project.run("npx dscheck typo.ts --types error", 150);
  expect(stdout.replaceAll(/\s+/g, " ")).toMatch(/typo\.ts.*'string' is not assignable to type 'number'/);
});

test.each(["a,b (c) & d", 'node "C:\\my files\\driver.js" $HOME', "C:\\my files\\"])(
  "a suggested command can be pasted into the shell, with the value %s",
  (label) => {
    copyFileSync(new URL("fixtures/label.ts", import.meta.url), join(project.directory, "mon modèle.ts"));
    const words = ["node_modules/dscheck/bin/dscheck.js", "mon modèle.ts", "--set", `label=${label}`];
    const { stdout } = spawnSync(process.execPath, words, {
      cwd: project.directory,
      env: project.environment,
      encoding: "utf8",
    });
    const [, suggested] = /^Command +(npx dscheck .*)$/m.exec(stdout) ?? expect.fail(stdout);
    const report = JSON.parse(project.run(`${suggested} --format json`, 12).stdout);
    expect(report).toMatchObject({ parameters: { label } });
  },
);
