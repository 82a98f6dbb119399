/** The commands, on a step property that sees the arguments of a step. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../src/base/errors.ts";
import { dscheck, Scratch } from "../cli/binary.ts";

const SPEC = "test/fixtures/seen-steps.ts";
const scratch = new Scratch();
afterAll(() => scratch.remove());

test("a report and a scenario replay the step with the violating argument", () => {
  const scenario = join(scratch.directory, "trace.yaml");
  const { stdout, code } = dscheck([SPEC, "--format=json", "--report", `scenario=${scenario}`]);
  expect(code).toBe(EXIT.step);
  for (const file of [scratch.write("report.json", stdout), scenario])
    expect(dscheck(["replay", file])).toMatchObject({ code: 0, stderr: "" });
  const harmless = readFileSync(scenario, "utf8")
    .replace("term: 2", "term: 1")
    .replace(/violated:\w+/, "holds");
  expect(dscheck(["replay", scratch.write("harmless.yaml", harmless)]).code).toBe(0);
});

test("random walks find a violation that is too deep for the first search", { tags: "costly" }, () => {
  const deep = ["--nodes", "6", "--set", "late=50"];
  const { stdout, code } = dscheck([
    SPEC,
    ...deep,
    "--simulate",
    "--seed",
    "1",
    "--workers",
    "1",
    "--format=json",
  ]);
  expect(code).toBe(EXIT.step);
  expect(JSON.parse(stdout).simulation.walks).toBeGreaterThan(0);
});
