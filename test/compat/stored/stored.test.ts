/**
 * What releases have stored, and what this version does with it. Each directory beside this file was made by one version, with
 * freeze.mjs, and is never changed. All of them are of the spec in `spec`, which has 7,449 states, or 1,102 until it fails.
 */
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { ENGINE, FORMATS } from "../../../src/formats.ts";
import { dscheck, type Ran, Scratch } from "../../cli/binary.ts";
import { ofOtherBuild } from "../../support/other-build.ts";
import { DIFFERENCES } from "./differences.ts";

const HERE = fileURLToPath(new URL(".", import.meta.url));
const RELEASES = ["8f02618", "990d50c", "1ed564e"];
/** Made between two releases, by the first build that had the format. */
const PRESENT = "engine-4";
const VERSIONS = [...RELEASES, "format-2", PRESENT];
const KEPT = /^dscheck: [\d,]+ states? (is|are) kept; go on with: npx dscheck resume (kept|disk)\n$/;
const ANEW =
  /^dscheck: the checkpoint in (kept|disk) is of dscheck [\d.]+, and corrections since then may change which states are stored; the search begins anew with the same options\n/;

const scratch = new Scratch();
afterAll(() => scratch.remove());
let count = 0;
let directory = "";

/** A new directory with the spec. */
beforeEach(() => {
  directory = join(scratch.directory, `elsewhere-${++count}`);
  cpSync(join(HERE, "spec"), directory, { recursive: true });
});

const run = (...words: string[]): Ran => dscheck(words, directory);

/**
 * Puts what a version has stored beside the spec. What the present format is tried with counts as written by the present
 * engine: corrections change nothing in this spec.
 */
function open(version: string, stored: string, as = stored): void {
  cpSync(join(HERE, version, stored), join(directory, as), { recursive: true });
  for (const name of readdirSync(directory, { recursive: true, encoding: "utf8" })) {
    if (!name.endsWith("checkpoint.json")) continue;
    const file = join(directory, name);
    const text = readFileSync(file, "utf8");
    // Format 1 has the absolute path of the spec.
    const here = text.replace('"/spec/', `"${directory}/`);
    writeFileSync(file, RELEASES.includes(version) ? here : ofOtherBuild(text, version === PRESENT ? { engine: ENGINE } : {}));
  }
}

function recorded(version: string, report: "holds" | "violated"): Record<string, unknown> {
  return JSON.parse(readFileSync(join(HERE, version, `${report}.json`), "utf8"));
}

const differs = (version: string, stored: string): boolean =>
  DIFFERENCES.some((one) => one.stored === stored && one.releases.includes(version));

test("every directory is tried, and every difference is of one", () => {
  const names = readdirSync(HERE, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(names.map(({ name }) => name).sort()).toEqual([...VERSIONS, "spec"].sort());
  for (const { releases, stored } of DIFFERENCES)
    for (const release of releases) expect(existsSync(join(HERE, release, stored))).toBe(true);
});

describe.each(VERSIONS)("%s", (version) => {
  test.each(["scenario.yaml", "violated.json", "trace.itf.json"])("%s is replayed", (file) => {
    open(version, file);
    const { code, stdout, stderr } = run("replay", file, "--format", "json");
    expect([code, stderr]).toEqual([0, ""]);
    const { expected, trace } = JSON.parse(stdout);
    expect(expected).toMatchObject({ outcome: "violated:OneLeader", met: true });
    const [violation] = recorded(version, "violated").violations as { trace: { action: string }[] }[];
    expect(trace.map(({ action }: { action: string }) => action)).toEqual(
      violation!.trace.map(({ action }) => action),
    );
  });

  test.each(["kept", "disk"].filter((stored) => existsSync(join(HERE, version, stored))))(
    "the search in %s comes to the end that it had there",
    (stored) => {
      open(version, stored);
      const isAnew = differs(version, stored);
      // A search that goes on has more states than that.
      const first = run("resume", stored, "--max-states", "1", "--format", "json");
      expect(first.code).toBe(152);
      expect(ANEW.test(first.stderr)).toBe(isAnew);
      expect(first.stderr.replace(ANEW, "")).toMatch(KEPT);
      const { distinct } = JSON.parse(first.stdout).states;
      if (isAnew) expect(distinct).toBeLessThan(10);
      else expect(distinct).toBeGreaterThan(1000);
      const { code, stdout, stderr } = run("resume", stored, "--format", "json", "--workers", "1");
      expect([code, stderr]).toEqual([0, ""]);
      const { verdict, states, levels, coverage, properties } = recorded(version, "holds");
      expect(JSON.parse(stdout)).toMatchObject({ verdict, states, levels, coverage, properties });
      expect(existsSync(join(directory, stored))).toBe(false);
    },
  );
});

test("the cache of dscheck ci answers with nothing that another build has found", () => {
  for (const release of RELEASES) open(release, "cache");
  const { code, stdout, stderr } = run("ci", "--cache", "cache", "--format", "json");
  expect([code, stderr]).toEqual([0, ""]);
  const { checks } = JSON.parse(stdout) as { checks: { cached: boolean; states: object }[] };
  expect(checks.map(({ cached }) => cached)).toEqual([false, false]);
  for (const release of RELEASES)
    expect(checks.map(({ states }) => states)).toEqual([
      recorded(release, "holds").states,
      recorded(release, "violated").states,
    ]);
});

test("an unfinished check of dscheck ci begins anew where dscheck was corrected since", () => {
  open("1ed564e", "cache");
  const { code, stderr } = run("ci", "--cache", "cache", "--config", "unfinished.config.ts");
  // A fast machine comes to the end within the two seconds of this check.
  expect([0, 1]).toContain(code);
  expect(stderr).toMatch(
    /^dscheck: votes\.ts elections=3 restarts=2: begins anew, as its checkpoint with [\d,]+ states? is of dscheck 0\.1\.0, and corrections since then may change which states are stored\n$/,
  );
});

test("the present formats have files here", () => {
  const manifest = JSON.parse(readFileSync(join(HERE, PRESENT, "disk/checkpoint.json"), "utf8"));
  expect([manifest.format, manifest.diskFormat]).toEqual([FORMATS.checkpoint, FORMATS.disk]);
  expect(manifest.stateFiles.length).toBeGreaterThan(0);
});

describe("a search does not go on", () => {
  /** Replaces a text in a file beside the spec. */
  function change(file: string, before: string, after: string): void {
    const path = join(directory, file);
    const text = readFileSync(path, "utf8");
    expect(text).toContain(before);
    writeFileSync(path, text.replace(before, after));
  }

  test.each([
    ["a function of the spec", "votes.ts", "term < mine.term", "term <= mine.term"],
    ["an imported function", "majority.ts", "count / 2", "count / 3"],
    ["imported data", "terms.json", "2", "3"],
  ])("where %s is different", (_, file, before, after) => {
    open(PRESENT, "kept");
    change(file, before, after);
    expect(run("resume", "kept")).toEqual({
      code: 151,
      stdout: "",
      stderr: `dscheck: the checkpoint in kept was written before ${file} was changed; take the change back, or remove it and begin anew\n`,
    });
    expect(existsSync(join(directory, "kept/checkpoint.json"))).toBe(true);
  });

  test("from a parameter or an option that has become another one", () => {
    open(PRESENT, "kept");
    change("kept/checkpoint.json", "restarts=1", "restarts=3");
    expect(run("resume", "kept")).toEqual({
      code: 151,
      stdout: "",
      stderr:
        "dscheck: the checkpoint in kept is damaged: checkpoint.json; remove the directory and begin anew\n",
    });
  });

  test.each([
    ["a later format", { format: 99 }, "has format 99, this version of dscheck reads up to"],
    ["a later engine", { engine: 99 }, "is of dscheck 9.9.9, which has corrections that this one lacks"],
  ])("from %s", (_, fields, said) => {
    open(PRESENT, "kept");
    const manifest = join(directory, "kept/checkpoint.json");
    const later = { ...fields, about: { version: "9.9.9" } };
    writeFileSync(manifest, ofOtherBuild(readFileSync(manifest, "utf8"), later));
    const { code, stdout, stderr } = run("resume", "kept");
    expect([code, stdout]).toEqual([151, ""]);
    expect(stderr).toContain(`the checkpoint in kept ${said}`);
    expect(stderr).toMatch(/^dscheck: .*; go on with (that version|the version that wrote it)\n$/);
  });

  test.each([
    ["a flipped bit", "states-", (bytes: Buffer) => bytes.fill(bytes[100]! ^ 4, 100, 101)],
    ["a missing end", "states-", (bytes: Buffer) => bytes.subarray(0, bytes.length - 4)],
    ["a flipped bit in states on disk", "sorted-", (bytes: Buffer) => bytes.fill(bytes[100]! ^ 4, 100, 101)],
  ])("with %s", (_, start, damage) => {
    open(PRESENT, "disk");
    const name = readdirSync(join(directory, "disk")).find((file) => file.startsWith(start))!;
    const file = join(directory, "disk", name);
    writeFileSync(file, damage(readFileSync(file)));
    const { code, stdout } = run("resume", "disk", "--format", "json");
    expect(code).toBe(153);
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: "failed",
      error: {
        message: `the checkpoint in disk is damaged: ${name}; remove the directory and begin anew`,
      },
    });
    expect(existsSync(file)).toBe(true);
  });
});

test("a search goes on where lines end otherwise, in another clone and with another build and Node.js", () => {
  open(PRESENT, "kept");
  for (const file of ["votes.ts", "majority.ts", "terms.json"]) {
    const path = join(directory, file);
    writeFileSync(path, readFileSync(path, "utf8").replaceAll("\n", "\r\n"));
  }
  const { code, stdout, stderr } = run("resume", "kept", "--max-states", "1", "--format", "json");
  expect(code).toBe(152);
  expect(stderr).toMatch(KEPT);
  expect(JSON.parse(stdout).states.distinct).toBeGreaterThan(1000);
});
