/** Published bugs: the registry, its table, and the command that shows one. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import bugs from "../../../specs/bugs/index.ts";
import { mainRuns, recordedCheck } from "../../../src/cli/bugs/registry.ts";
import { dscheck, ROOT, Scratch } from "../binary.ts";

describe("the registry", () => {
  test("has every file of specs/bugs, each under its id", () => {
    const files = readdirSync(join(ROOT, "specs/bugs")).filter((file) => file !== "index.ts");
    expect(bugs.map(({ id }) => `${id}.ts`).sort()).toEqual(files.sort());
  });

  test("shows every file of specs/raft/reports, under the name of the file", () => {
    const isShown = (file: string): boolean =>
      bugs.some(({ id, runs }) => `${id}.ts` === file && runs[0]!.spec === `raft/reports/${file}`);
    expect(readdirSync(join(ROOT, "specs/raft/reports")).filter((file) => !isShown(file))).toEqual([]);
  });

  test("shows defect #372 for mallory-11, and then the reported assertion in the reported scenario", () => {
    const traced = mainRuns(bugs.find(({ id }) => id === "mallory-11")!.runs).filter((run) => !run.isBrief);
    expect(traced).toMatchObject([
      { parameters: { defect: "truncation-lost" }, expect: "violated:DiskIsMemory" },
      { parameters: { nodes: 5, start: "partition", lostSegment: 1 }, properties: [], isSymptom: true },
    ]);
  });

  test("shows the repair of rr-17 with both conditions, although an earlier run holds with one", () => {
    const shown = mainRuns(bugs.find(({ id }) => id === "rr-17")!.runs);
    expect(shown.map(({ parameters }) => parameters.pending)).toEqual(["unlimited", "one-after-own-entry"]);
  });

  test.each(bugs.map((bug) => [bug.id, bug] as const))("%s can be run, and has a source", (_, bug) => {
    for (const { spec, expect: outcome, steps } of bug.runs) {
      expect(existsSync(join(ROOT, "specs", spec)), spec).toBe(true);
      expect(steps === null).toBe(outcome === "holds");
    }
    expect(bug.sources.length).toBeGreaterThan(0);
  });

  test.each(bugs)("$id has a cause and a repair of one sentence each", ({ cause, repair }) => {
    for (const text of [cause, repair]) {
      expect(text).toMatch(/^[A-Z].*\.$/);
      expect(text).not.toMatch(/[.!?;:]\s/);
      expect(text?.length, text).toBeLessThanOrEqual(190);
    }
  });

  test("has runs that are small enough for every run of the suite, and others", () => {
    const small = bugs.flatMap((bug) => bug.runs.map((run) => recordedCheck(bug, run).small));
    expect(new Set(small)).toEqual(new Set([true, false]));
  });
});

describe("dscheck bugs", () => {
  test("lists the bugs in which all words occur", () => {
    const { code, stdout } = dscheck(["bugs", "Snapshot", "mallory"]);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^mallory-11 {2}dqlite {2}A server aborts/);
    expect(stdout).not.toContain("rd-13018");
  });

  test("prints one line for each bug, and the details with --verbose", () => {
    const lines = dscheck(["bugs"]).stdout.split("Published bugs\n")[1]!.split("\n\n")[0]!.split("\n");
    expect(lines.map((line) => line.split(" ")[0])).toEqual(bugs.map(({ id }) => id));
    expect(dscheck(["bugs", "--verbose"]).stdout).toContain("DiskIsMemory, 16 steps");
  });

  test("gives the kind of each bug, and explains the kinds", () => {
    const { stdout } = dscheck(["bugs"]);
    expect(stdout).toMatch(/^mallory-11 +assumed +dqlite: /m);
    expect(stdout).toMatch(/^et-7331 +protocol +etcd: /m);
    expect(stdout).toMatch(/^et-5468 +automaton +etcd: /m);
    expect(stdout).toMatch(/^automaton +a small automaton has only the steps around the mistake$/m);
    expect(dscheck(["bugs", "et-5468"]).stdout).toContain("automaton: a small automaton");
  });

  test("reports that nothing matches, and fails", () => {
    const { code, stdout } = dscheck(["bugs", "quantum"]);
    expect(code).toBe(1);
    expect(stdout).toBe(
      "No pattern or published bug matches all these words; dscheck bugs lists them all.\n",
    );
  });
});

describe("dscheck reproduce", () => {
  test("shows the trace of each run, and that the repair holds", { tags: "costly" }, () => {
    const scratch = new Scratch();
    const page = join(scratch.directory, "bug.html");
    try {
      const { code, stdout } = dscheck(["reproduce", "rd-13018", "--all", "--report", `html=${page}`]);
      expect(code).toBe(0);
      expect(stdout).toContain("Run 1 of 3: a third node believes that the old and the new primary");
      expect(stdout).toContain("VIOLATED: invariant AcyclicReplication after 3 steps");
      expect(stdout).toContain("VIOLATED: invariant AcyclicReplication after 5 steps");
      expect(stdout.match(/^As recorded: /gm)).toHaveLength(3);
      expect(existsSync(page)).toBe(true);
    } finally {
      scratch.remove();
    }
  });

  test("says why a repair is not checked, and prints no pass in its place", { tags: "costly" }, () => {
    const { code, stdout } = dscheck(["reproduce", "zk-2354", "--workers", "1"]);
    expect(code).toBe(0);
    expect(stdout.match(/^Verdict +\w+/gm)).toEqual(["Verdict   VIOLATED"]);
    expect(stdout).toContain("\nThe repair is not checked\nThe repaired model has no check at startup");
  });

  test("as JSON has the report of each run", () => {
    const { code, stdout } = dscheck(["reproduce", "et-716", "--format", "json"]);
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      bug: { id: "et-716" },
      runs: [{ differences: [], report: { verdict: "violated" } }, { report: { verdict: "holds" } }],
    });
  });

  test("refuses an unknown or missing id", () => {
    expect(dscheck(["reproduce", "mallory-12"])).toMatchObject({
      code: 151,
      stderr: "dscheck: unknown bug mallory-12; did you mean mallory-11?\n",
    });
    expect(dscheck(["reproduce"])).toMatchObject({
      code: 151,
      stderr: "dscheck: no bug ID given; usage: dscheck reproduce ID (to list the IDs, run dscheck bugs)\n",
    });
  });
});
