/**
 * These tests open the data that earlier releases have stored. Each version made the directory `stored` of its archive with
 * freeze.mjs. The files are of the specs in `spec`: votes.ts has 7,449 states, or 1,102 until it fails,
 * and Tokens.tla has 10,000. The reports in `packaged` are of the specs of that version.
 */
import { spawnSync } from "node:child_process";
import { sweepOf } from "../../support/full.ts";
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { FROZEN_VERSIONS, frozen } from "../../../scripts/frozen/releases.js";
import { packageVersion } from "../../../src/base/os/version.ts";
import { ENGINE, FORMATS } from "../../../src/base/formats.ts";
import { dscheck, type Ran, ROOT, Scratch } from "../../cli/binary.ts";
import { ofOtherBuild } from "../../support/other-build.ts";
import { DIFFERENCES, LEFT_BEHIND } from "./differences.ts";

const HERE = fileURLToPath(new URL(".", import.meta.url));
const RELEASES = ["0.1.0-pre.1", "0.1.0-pre.2", "0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0"];
/** Made between two releases, by the first build that had the format. */
const PRESENT = "0.2.0-engine-4";
const VERSIONS = [...RELEASES, "0.2.0-format-2", PRESENT];
const KEPT = /^dscheck: [\d,]+ states? (is|are) saved; resume with: npx dscheck resume [\w-]+\n$/;
const OURS = { engine: ENGINE, about: { version: packageVersion() } };
/** The subdirectory of this version. */
const BESIDE = `dscheck-${packageVersion()}-engine-${ENGINE}`;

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
  cpSync(frozen(version, "stored", stored), join(directory, as), { recursive: true });
  for (const name of readdirSync(directory, { recursive: true, encoding: "utf8" })) {
    if (!name.endsWith("checkpoint.json")) continue;
    const file = join(directory, name);
    const text = readFileSync(file, "utf8");
    // Format 1 has the absolute path of the spec.
    const here = text.replace('"/spec/', `"${directory}/`);
    writeFileSync(file, RELEASES.includes(version) ? here : ofOtherBuild(text, version === PRESENT ? OURS : {}));
  }
}

function recorded(version: string, report: "holds" | "violated" | "tla-holds"): Record<string, unknown> {
  return JSON.parse(readFileSync(frozen(version, "stored", `${report}.json`), "utf8"));
}

/** Returns the files below a directory beside the spec, with their contents. */
function filesIn(name: string): Record<string, string> {
  const names = readdirSync(join(directory, name), { recursive: true, encoding: "utf8" });
  const paths = names.map((one) => join(directory, name, one)).filter((path) => statSync(path).isFile());
  return Object.fromEntries(paths.map((path) => [path, readFileSync(path, "base64")]));
}

const differs = (version: string, stored: string): boolean =>
  DIFFERENCES.some((one) => one.stored === stored && one.releases.includes(version));

test("every stored directory is tested, and every listed difference belongs to one", () => {
  const names = readdirSync(HERE, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(names.map(({ name }) => name).sort()).toEqual(["added-invariant", "corrected", "deleted-methods", "same-initial", "spec"]);
  expect(FROZEN_VERSIONS.toSorted()).toEqual(VERSIONS.toSorted());
  for (const { releases, stored } of DIFFERENCES)
    for (const release of releases) expect(existsSync(frozen(release, "stored", stored))).toBe(true);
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

  const searches = ["kept", "disk", "tla-kept", "tla-disk"];
  const present = searches.filter((stored) => existsSync(frozen(version, "stored", stored)));
  const isOlder = RELEASES.slice(0, -1).includes(version);
  test.each(sweepOf(isOlder ? 2 : 1, present, VERSIONS.indexOf(version)))(
    "the search in %s ends with its recorded result, and no file of another version changes",
    (stored) => {
      open(version, stored);
      const before = version === PRESENT ? {} : filesIn(stored);
      const isAnew = differs(version, stored);
      // A search that continues has more states than that.
      const first = run("resume", stored, "--max-states", "1", "--format", "json");
      expect(first.code).toBe(152);
      const lines = first.stderr.split(/(?<=\n)/);
      expect(lines.pop()).toMatch(KEPT);
      const { distinct } = JSON.parse(first.stdout).states;
      if (isAnew) expect(distinct).toBeLessThan(10);
      else expect(distinct).toBeGreaterThan(1000);
      if (version === PRESENT) expect(lines).toEqual([]);
      else {
        expect(lines.join("")).toContain(`the search ${isAnew ? "restarts" : "continues"} in ${join(stored, BESIDE)}`);
        expect(lines.at(-1)).toMatch(/to finish the old search, use the build of dscheck \d+\.\d+\.0 that wrote the checkpoint to run: npx dscheck resume/);
        expect(filesIn(stored)).toMatchObject(before);
      }
      const { code, stdout, stderr } = run("resume", stored, "--format", "json", "--workers", "1");
      expect(code).toBe(0);
      const { verdict, states, levels, coverage, properties } = recorded(version, stored.startsWith("tla") ? "tla-holds" : "holds");
      expect(JSON.parse(stdout)).toMatchObject({ verdict, states, levels, coverage, properties });
      if (version === PRESENT) return expect([stderr, existsSync(join(directory, stored))]).toEqual(["", false]);
      expect(stderr).toMatch(/^dscheck: [\w-]+ still has a checkpoint from dscheck \d+\.\d+\.0; remove the directory if you no longer need that checkpoint\n$/);
      expect(filesIn(stored)).toEqual(before);
    },
  );
});

describe("beside the search of a release", () => {
  test("a search that restarts names the corrections, and is found after the release has finished its own", { tags: "costly" }, () => {
    open("0.2.0", "kept");
    expect(run("resume", "kept", "--max-states", "1").stderr.split("\n").slice(0, 3)).toEqual([
      "dscheck: the checkpoint in kept was written by dscheck 0.2.0, and may be affected by later corrections to: comparisons by object identity and reads of the clock; the audit",
      `dscheck: the search restarts in ${join("kept", BESIDE)}, with the same options`,
      "dscheck: the old checkpoint is not removed; to finish the old search, use the build of dscheck 0.2.0 that wrote the checkpoint to run: npx dscheck resume kept",
    ]);
    for (const name of readdirSync(frozen("0.2.0/stored/kept"))) rmSync(join(directory, "kept", name));
    expect(run("votes.ts", "--checkpoint", "kept").code).toBe(151);
    expect(run("resume", "kept")).toMatchObject({ code: 0, stderr: "" });
    expect(existsSync(join(directory, "kept"))).toBe(false);
  });

  test("a search in TLA+ restarts if its module was changed", () => {
    open("0.2.0", "tla-kept");
    writeFileSync(join(directory, "Tokens.tla"), "\n", { flag: "a" });
    const { stdout, stderr } = run("resume", "tla-kept", "--max-states", "1", "--format", "json");
    expect(stderr).toContain("was written by dscheck 0.2.0, and Tokens.tla has since changed\n");
    expect(stderr).toContain("to finish the old search, restore the old spec and use the build");
    expect(JSON.parse(stdout).states.distinct).toBe(1);
  });

  test("a damaged search is not continued, and gets no advice to resume", () => {
    open("0.2.0", "tla-disk");
    writeFileSync(join(directory, "tla-disk/sorted-24-0.bin"), "");
    expect(run("resume", "tla-disk")).toEqual({
      code: 153,
      stdout: "",
      stderr: "dscheck: the checkpoint in tla-disk is damaged (file sorted-24-0.bin); remove the directory and start over\n",
    });
  });

  test("a search with the same engine continues, and leaves the files too", { tags: "costly" }, () => {
    open(PRESENT, "disk");
    const manifest = join(directory, "disk/checkpoint.json");
    writeFileSync(manifest, ofOtherBuild(readFileSync(manifest, "utf8"), { about: { version: "9.9.9" } }));
    const before = filesIn("disk");
    const { stdout, stderr } = run("resume", "disk", "--format", "json");
    expect(stderr).toContain("was written by dscheck 9.9.9, and dscheck found no later bug fix that affects it; the search continues");
    expect(JSON.parse(stdout).states).toEqual(recorded(PRESENT, "holds").states);
    expect(filesIn("disk")).toEqual(before);
  });
});

describe("the files that a search leaves", { tags: "costly" }, () => {
  test(`if a search with --continue stops after a violation, ${LEFT_BEHIND.continued.now}`, () => {
    const words = ["votes.ts", "--set", "forgetful=true", "--continue", "--checkpoint", "continued", "--max-states", "2000"];
    expect(run(...words)).toMatchObject({ code: 12, stderr: expect.stringMatching(KEPT) });
    expect(run(...words).code).toBe(151);
    const resumed = run("resume", "continued", "--format", "json");
    open("0.2.0", "continued");
    const before = filesIn("continued");
    const upgraded = run("resume", "continued", "--format", "json");
    expect([resumed.code, upgraded.code]).toEqual([12, 12]);
    expect(JSON.parse(upgraded.stdout).states).toEqual(JSON.parse(resumed.stdout).states);
    expect(filesIn("continued")).toEqual(before);
  });

  test(`if check() with disk has a verdict, ${LEFT_BEHIND.disk.now}`, () => {
    const program = `import { check } from ${JSON.stringify(pathToFileURL(join(ROOT, "dist/index.js")).href)};
      console.log((await check("votes.ts", { disk: "disk", set: { elections: 1 } })).verdict);`;
    writeFileSync(join(directory, "program.mjs"), program);
    const { stdout } = spawnSync(process.execPath, ["program.mjs"], { cwd: directory, encoding: "utf8" });
    expect([stdout, existsSync(join(directory, "disk"))]).toEqual(["holds-within\n", false]);
  });
});

describe.each(["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0"])("a report of a packaged spec of %s", { tags: "costly" }, (release) => {
  const reports = readdirSync(frozen(release, "stored", "packaged"));
  test.each(sweepOf(3, reports, RELEASES.indexOf(release)))("%s is replayed by its steps", (name) => {
    const file = frozen(release, "stored", "packaged", name);
    const { code, stdout, stderr } = dscheck(["replay", file, "--format", "json"], ROOT);
    expect([code, stderr]).toEqual([0, ""]);
    const [{ property, trace }] = JSON.parse(readFileSync(file, "utf8")).violations;
    const replayed = JSON.parse(stdout);
    expect(replayed.expected).toMatchObject({ outcome: `violated:${property}`, met: true });
    const actionsOf = (steps: { action: string }[]): string[] => steps.map(({ action }) => action);
    expect(actionsOf(replayed.trace)).toEqual(actionsOf(trace));
    if (release === "0.1.0") expect(replayed.differences.length).toBeGreaterThan(0);
  });
});

test("the cache of dscheck ci uses no result of another build", () => {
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

test.each(["0.1.0", "0.2.0"])("an unfinished check of dscheck ci restarts beside the search of %s", { tags: "costly" }, (release) => {
  open(release, "cache");
  const before = filesIn("cache/checkpoints");
  const { code, stderr } = run("ci", "--cache", "cache", "--config", "unfinished.config.ts", "--workers", "1");
  // A fast machine comes to the end within the two seconds of this check.
  expect([0, 1]).toContain(code);
  expect(stderr).toMatch(
    /^dscheck: votes\.ts elections=3 restarts=2: the search starts over, because its checkpoint \([\d,]+ states?\) was written by dscheck 0\.[1-4]\.0, and may be affected by later corrections to: .*; the checkpoint remains in cache.*, so that dscheck 0\.[1-4]\.0 can still resume it\n$/,
  );
  expect(filesIn("cache/checkpoints")).toMatchObject(before);
});

test.each(["0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0"])("an unfinished check of dscheck ci continues the search of %s", { tags: "costly" }, (release) => {
  open(release, "cache");
  const before = filesIn("cache/checkpoints");
  const manifest = Object.keys(before).find((file) => file.endsWith("checkpoint.json"))!;
  const { stdout, stderr } = run("ci", "--cache", "cache", "--config", "unfinished.config.ts", "--workers", "1", "--format", "json");
  expect(stderr).toBe("");
  expect(JSON.parse(stdout).checks[0].statesBefore).toBe(JSON.parse(readFileSync(manifest, "utf8")).states);
  expect(filesIn("cache/checkpoints")).toMatchObject(before);
});

test("the current formats have stored files", () => {
  const manifest = JSON.parse(readFileSync(frozen(PRESENT, "stored", "disk/checkpoint.json"), "utf8"));
  expect([manifest.format, manifest.diskFormat]).toEqual([FORMATS.checkpoint, FORMATS.disk]);
  expect(manifest.stateFiles.length).toBeGreaterThan(0);
});

describe("a search does not continue", () => {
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
      stderr: `dscheck: the checkpoint in kept was written before ${file} was changed; undo the change, or remove the checkpoint and start over\n`,
    });
    expect(existsSync(join(directory, "kept/checkpoint.json"))).toBe(true);
  });

  test("if a stored parameter or option was edited", () => {
    open(PRESENT, "kept");
    change("kept/checkpoint.json", "restarts=1", "restarts=3");
    expect(run("resume", "kept")).toEqual({
      code: 151,
      stdout: "",
      stderr:
        "dscheck: the checkpoint in kept is damaged (file checkpoint.json); remove the directory and start over\n",
    });
  });

  test.each([
    ["a later format", { format: 99 }, "has format 99, but this version of dscheck reads formats up to"],
    ["a later engine", { engine: 99 }, "was written by dscheck 9.9.9, which has bug fixes that the running dscheck lacks"],
  ])("from %s", (_, fields, said) => {
    open(PRESENT, "kept");
    const manifest = join(directory, "kept/checkpoint.json");
    const later = { ...fields, about: { version: "9.9.9" } };
    writeFileSync(manifest, ofOtherBuild(readFileSync(manifest, "utf8"), later));
    const { code, stdout, stderr } = run("resume", "kept");
    expect([code, stdout]).toEqual([151, ""]);
    expect(stderr).toContain(`the checkpoint in kept ${said}`);
    expect(stderr).toMatch(/^dscheck: .*; resume with (dscheck 9\.9\.9|the version that wrote the checkpoint)\n$/);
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
    expect(run("votes.ts", "--disk", "disk").stderr).toBe(
      `dscheck: the checkpoint in disk is damaged (file ${name}); remove the directory and start over\n`,
    );
    const { code, stdout, stderr } = run("resume", "disk", "--format", "json");
    expect([code, stderr]).toEqual([153, ""]);
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: "failed",
      error: {
        message: `the checkpoint in disk is damaged (file ${name}); remove the directory and start over`,
      },
    });
    expect(existsSync(file)).toBe(true);
  });
});

test("a search continues with other line ends, in another clone, and with another build and Node.js", () => {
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
