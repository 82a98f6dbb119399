/** The probes that record branches must not change what a spec computes, even beside the edits of other lint rules. */
// Needs its own process: a bundle patches the clocks.
import { afterAll, expect, onTestFinished, test } from "vitest";
import { bundle } from "../../../src/check/load/bundle.ts";
import { BranchRecorder } from "../../../src/check/run/branch-recorder.ts";
import { Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

// Each body runs with a = 1 and b = 2. "§" marks the start of each branch that does not run.
test.each([
  ["if (a > 0) if (b > 5) §return 1; else return 2; §return 3;", 2],
  ["if (a > 1) §return 1; else if (b > 1) return 2; else §return 3;", 2],
  ["return a === b ? §a + 5 : b ?? §a + 6;", 2],
  ["return a === b || a < b;", true],
  ["if (a === b) return true; return a < b;", true],
  ["switch (a) { case b: §return 0; case 1: a++; default: return a; }", 2],
  ["outer: for (const i of [a, b]) { while (i < 2) continue outer; a += i; } return a;", 3],
  ["return [a].map((i) => ({ i }))[0].i + [].map((i) => §i + 1).length;", 1],
  ['if (a > 1) throw new Error("no"); if (b > 2) return false; return a;', 1],
])("%s", async (body, expected) => {
  const pieces = `export function run(a, b) { ${body} }`.split("§");
  const columns = pieces.slice(1).map((_, at) => pieces.slice(0, at + 1).join("").length + 1);
  const recorder = new BranchRecorder();
  const bundled = await bundle(scratch.write("code.js", pieces.join("")), new Map(), [recorder.rule]);
  onTestFinished(bundled[Symbol.dispose]);
  const { run } = (await import(bundled.url)) as { run: (a: number, b: number) => unknown };
  expect(run(1, 2)).toBe(expected);
  const missed = recorder.branchesOf(bundled).filter(({ hasRun }) => !hasRun);
  expect(missed.map(({ first }) => first.column).sort((a, b) => a - b)).toEqual(columns);
});
