import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { sarifErrors } from "../../readers/reports.ts";
import { NO_SHELL_SCRIPTS } from "../../support/platform.ts";
import { readDiagram } from "../../tools/mermaid.ts";
import { type ActionRun, runAction } from "./github-runner.ts";
import { BAD, GOOD, INVARIANT_LINE, Repository, type SarifText } from "./repository.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

describe.skipIf(NO_SHELL_SCRIPTS)("the action, on a pull request that breaks a spec", () => {
  const repository = new Repository(scratch, "gate");
  const { directory } = repository;
  const artifact = join(directory, "dscheck-report");
  let good: ActionRun;
  let bad: ActionRun;

  beforeAll(() => {
    good = runAction({ "upload-sarif": "true" }, { directory });
    repository.git("checkout", "-q", "-b", "change");
    repository.write("specs/counter.ts", BAD);
    repository.commit("bad");
    bad = runAction({ "upload-sarif": "true" }, { directory, baseRef: "main" });
  });

  test("the good commit passes", () => {
    expect(good.stderr).toBe("");
    expect(good.code).toBe(0);
    expect(good.outputs).toEqual({
      verdict: "as-expected",
      states: "5",
      trace: "",
      reports: "dscheck-report",
      complete: "true",
    });
    expect(good.stdout).not.toContain("::");
  });

  test("the bad commit fails, with an annotation at the line of the invariant", () => {
    expect(bad.code).toBe(1);
    const errors = bad.stdout.split("\n").filter((line) => line.startsWith("::error"));
    expect(errors).toHaveLength(1);
    expect(errors[0]).toContain(`::error file=specs/counter.ts,line=${INVARIANT_LINE},col=7,`);
    expect(errors[0]).toContain("BelowLimit is violated after 3 steps");
  });

  test("the summary has a table of the checks and a diagram of the trace", async () => {
    expect(bad.summary).toContain("# dscheck: 1 of 2 checks as expected, 1 from the cache, 1 failed");
    expect(bad.summary).toContain("| **FAILED** | specs/counter.ts | violated | 4 |");
    const [, diagram] = /```mermaid\n([\s\S]*?)\n```/.exec(bad.summary) ?? [];
    expect(await readDiagram(diagram ?? "")).toBeTruthy();
  });

  test("the outputs name the verdict and a trace, which is in the artifact", () => {
    expect(bad.outputs).toMatchObject({ verdict: "violated", states: "6" });
    expect(readdirSync(artifact).sort()).toEqual(
      ["files.json", "junit.xml", "results.sarif", "summary.md", "traces"].sort(),
    );
    expect(existsSync(join(repository.directory, bad.outputs.trace ?? ""))).toBe(true);
    expect(readdirSync(join(artifact, "traces")).sort()).toEqual([
      "2-counter.html",
      "2-counter.itf.json",
      "2-counter.yaml",
    ]);
  });

  test("Node.js 26 is set up, and the cache, reports and findings are kept even after a failure", () => {
    for (const { used } of [good, bad])
      expect(used.map((step) => [step.action, step.with])).toEqual([
        ["actions/setup-node", expect.objectContaining({ "node-version": "26" })],
        ["actions/cache/restore", expect.objectContaining({ key: "dscheck-Linux-specs-matrix0-7-1-1" })],
        ["actions/cache/save", expect.objectContaining({ key: "dscheck-Linux-specs-matrix0-7-1-1" })],
        [
          "actions/upload-artifact",
          {
            name: "dscheck-report",
            path: "./dscheck-report",
            overwrite: "true",
            "include-hidden-files": "false",
          },
        ],
        ["github/codeql-action/upload-sarif", { sarif_file: "./dscheck-report/results.sarif" }],
      ]);
  });

  test("the scenario in the artifact replays", () => {
    const replayed = dscheck(["replay", join(artifact, "traces/2-counter.yaml")], repository.directory);
    expect(replayed.stderr).toBe("");
    expect(replayed.code).toBe(0);
  });

  test("the SARIF document is valid: one run, one finding, its file relative to the repository", () => {
    const text = readFileSync(join(artifact, "results.sarif"), "utf8");
    expect(sarifErrors(text)).toEqual([]);
    const { runs } = JSON.parse(text) as SarifText;
    expect(runs).toHaveLength(1);
    const [{ results, tool }] = runs;
    expect(results.map(({ ruleId }) => ruleId)).toEqual(["counter/BelowLimit"]);
    expect(tool.driver.rules[results[0]!.ruleIndex]!.id).toBe("counter/BelowLimit");
    expect(results[0]!.locations[0]!.physicalLocation).toMatchObject({
      artifactLocation: { uri: "specs/counter.ts" },
      region: { startLine: INVARIANT_LINE },
    });
  });

  test("every link of the SARIF document leads to a file of the repository", () => {
    const text = readFileSync(join(artifact, "results.sarif"), "utf8");
    const links = [...text.matchAll(/"(\w*uri)": "([^"]+)"/gi)].map(([, name, uri]) => [name, uri!] as const);
    expect(links.length).toBeGreaterThan(5);
    for (const [name, uri] of links) {
      expect(name).toBe("uri");
      expect(existsSync(join(repository.directory, uri)), uri).toBe(true);
    }
  });

  test("the JUnit document has a suite for each check and their totals", () => {
    const text = readFileSync(join(artifact, "junit.xml"), "utf8");
    expect(text).toMatch(/<testsuites name="dscheck" tests="4" failures="1" errors="0" skipped="1" /);
    expect([...text.matchAll(/<testsuite name="([^"]+)"/g)].map(([, name]) => name)).toEqual([
      "light",
      "counter (most=2)",
    ]);
  });

  test("an unchanged check comes from the cache, and the log says so", () => {
    expect(bad.stdout).toMatch(/ok {6}specs\/light.ts +holds +2 states +cached\n/);
    expect(bad.stdout).toMatch(
      /FAILED {2}specs\/counter.ts\n {10}violated, 4 states, [\d.]+ s\n {10}changed since the base revision\n/,
    );
  });

  test("traces of an earlier run are removed, but not its scenario", () => {
    repository.write("specs/counter.ts", GOOD);
    expect(repository.ci().code).toBe(0);
    expect(readdirSync(join(artifact, "traces"))).toEqual(["2-counter.yaml"]);
  });
});
