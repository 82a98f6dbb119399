/** What a script can learn from the JSON report alone. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { CheckReport } from "../../../src/report/formats/json.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SET = 'm.action("Set", (s) => s.set(x, 1));';
const SMALL = 'm.invariant("Small", (s) => s.get(x) < 2);';

/** Writes a spec whose `lines` start at line 4. */
function spec(name: string, ...lines: string[]): string {
  const start = [
    'import { defineSpec, integer } from "dscheck";',
    'export default defineSpec({ name: "a", parameters: { limit: integer({ default: 1 }) }, model(m, p) {',
    'const x = m.cell<number>("x", 0);',
  ];
  scratch.write(`${name}.ts`, [...start, ...lines, "} });"].join("\n"));
  return `${name}.ts`;
}

function reportOf(file: string, ...words: string[]): CheckReport {
  const types = words.includes("--types") ? [] : ["--types", "off"];
  const all = [file, "--workers", "1", "--format", "json", ...types, ...words];
  const { code, stdout } = dscheck(all, scratch.directory, { DSCHECK_ONE_MODEL: "0" });
  const report = JSON.parse(stdout) as CheckReport;
  expect(report.exitCode).toBe(code);
  return report;
}

const COUNTER = [
  'const steps = m.budget("steps", p.limit);',
  'm.action("Count", (s) => s.spend(steps).update(x, (n) => n + 1));',
];

test.each([
  ["a syntax error", 150, [SET, 'm.cell("y", 0;']],
  ["an error in the model function", 150, [SET, "(null as never as { y: 1 }).y;"]],
  ["a repeated name", 150, [SET, 'm.cell("x", 0);']],
  ["an unknown fair action", 150, [SET, 'm.fair("weak", "Sat");']],
  ["an unknown exempt action", 150, [SET, 'm.stepProperty("Any", () => true, { except: ["Sat"] });']],
  ["a temporal property without fairness", 150, [SET, 'm.eventually("One", (s) => s.get(x) === 1);']],
  ["an action that throws", 75, ['m.action("Throw", () => {', 'throw new Error("no"); });', SMALL]],
  ["a property that throws", 76, ['m.invariant("Throws", () => {', 'throw new Error("no"); });', SET]],
  ["an impure action", 78, ['m.action("Draw", (s) =>', "s.set(x, Math.random()));", SMALL]],
  ["a doubt", 15, [COUNTER.join(" "), 'm.action("Never", () => undefined);', SMALL]],
])("%s has its file and line, in the output and in the report file", (name, code, lines) => {
  const file = spec(name.replaceAll(" ", "-"), ...lines);
  const { error } = reportOf(file, "--one-model", "--report", `json=${file}.json`);
  expect(error).toMatchObject({ code, location: { file, line: 5 } });
  expect(JSON.parse(readFileSync(join(scratch.directory, `${file}.json`), "utf8")).error).toEqual(error);
});

test("actions and steps have their source line", () => {
  const file = spec("lines", ...COUNTER, SMALL);
  const { actions, violations } = reportOf(file, "--set", "limit=2");
  const location = { file, line: 5, column: 3 };
  expect(actions).toEqual([{ name: "Count", location }]);
  expect(violations[0].trace.map((step) => step.location)).toEqual([undefined, location, location]);
});

test("an undecided property has the steps to its bound", () => {
  const lines = ['m.fair("weak", "Count");', 'm.eventually("Three", (s) => s.get(x) === 3);'];
  const { conclusion, stopped } = reportOf(spec("undecided", ...COUNTER, ...lines), "--set", "limit=2");
  expect(conclusion.kind).toBe("undecided");
  expect(conclusion.allSizes?.properties.inNone).toEqual(["Three"]);
  expect(stopped?.undecided).toEqual([
    {
      property: "Three",
      bounds: ["steps"],
      steps: ["Count", "Count"],
      state: expect.objectContaining({ x: 2 }),
    },
  ]);
});

test("a parameter needs no meaning", () => {
  const file = spec("plain", ...COUNTER, SMALL);
  expect(reportOf(file, "--one-model", "--types", "error")).toMatchObject({
    verdict: "holds-within",
    exitCode: 0,
  });
  expect(dscheck(["describe", file], scratch.directory).stdout).toContain("  limit=1  (0 to 1000000)\n");
});

test("the verdict is no pass beside a failing exit code", () => {
  const doubted = spec("doubted", ...COUNTER, SMALL, 'm.action("Never", () => undefined);');
  const ending = (...words: string[]) => {
    const { verdict, exitCode } = reportOf(doubted, "--one-model", ...words);
    return [verdict, exitCode];
  };
  expect(ending()).toEqual(["in-doubt", 15]);
  expect(ending("--no-strict")).toEqual(["holds-within", 0]);
  expect(ending("--no-strict", "--expect", "violated")).toEqual(["unexpected", 1]);
  expect(ending("--no-strict", "--expect", "holds-without-warnings")).toEqual(["unexpected", 1]);
});

test.runIf(process.platform === "linux")("a pass whose report cannot be written has failed", () => {
  const report = reportOf(spec("unwritten", ...COUNTER, SMALL), "--one-model", "--report", "text=/dev/full");
  expect(report).toMatchObject({ verdict: "failed", conclusion: { kind: "holds-within" }, exitCode: 153 });
});

test("the advice of a stopped search has a reason and commands", () => {
  const file = spec("stopped", ...COUNTER, 'm.invariant("Any", (s) => s.get(x) >= 0);');
  const { advice } = reportOf(file, "--set", "limit=50", "--max-states", "5");
  expect(advice[0]).toEqual({
    reason: expect.any(String),
    commands: expect.arrayContaining([expect.stringContaining(`dscheck ${file}`)]),
  });
});

const WORKER = [
  'const workers = m.scalarset("worker", 1);',
  'const busy = m.perNode("busy", workers, false, { persistent: false });',
  'm.action("Work", { w: workers }, (s, { w }) => s.set(busy, w, !s.get(busy, w)).set(x, 1));',
  SMALL,
];

test("the conclusion covers all rows, and names a fault that only another row has", () => {
  const file = spec("rows", ...WORKER);
  const { conclusion, sizes = [] } = reportOf(file);
  expect(conclusion.faults).toEqual({});
  expect(conclusion.allSizes).toMatchObject({
    sizeCount: sizes.filter(({ outcome }) => outcome === "holds").length,
    properties: { inAll: ["Small"], inSome: [], inNone: [] },
    faults: { on: ["restart"], neverOn: [] },
  });
  expect(reportOf(file, "--one-model").conclusion.allSizes).toMatchObject({
    sizeCount: 1,
    faults: { on: [], neverOn: ["restart"] },
  });
});

test("a search that has stopped covers nothing, and a failure has no conclusion over all rows", () => {
  const file = spec("uncovered", ...COUNTER, SMALL);
  expect(reportOf(file, "--set", "limit=2", "--max-depth", "1").conclusion.allSizes).toMatchObject({
    sizeCount: 0,
    properties: { inAll: [], inSome: [], inNone: ["Small"] },
    deadlocks: "none",
  });
  expect(reportOf(file, "--set", "limit=2").conclusion.allSizes).toBeNull();
});
