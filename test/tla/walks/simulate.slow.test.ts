/** `--simulate` on TLA+ specs, from the walks to the report. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { filesOf, type TlaCase } from "../models.ts";
import { WRAPPED } from "./specs.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function simulated(one: TlaCase, ...more: string[]) {
  const [, file] = Object.entries(filesOf(one)).map(([name, text]) => scratch.write(name, text));
  const { code, stdout } = dscheck([file, "--simulate", "--max-states", "2000", "--format", "json", ...more]);
  return { code, report: JSON.parse(stdout) };
}

const SHORT = { ...WRAPPED, config: `${WRAPPED.config} INVARIANT Short` };

test("walks leave out an action inside a conjunction, and a search confirms their shrunk path", () => {
  const { code, report } = simulated(SHORT, "--workers", "1");
  expect(code).toBe(12);
  expect(report.violations).toMatchObject([{ property: "Short", trace: { length: 21 } }]);
  expect(report.simulation.repeat).toMatch(/^w/);
  const numbered = simulated(SHORT, "--workers", "2", "--repeat", `n${report.simulation.walks - 1}`);
  expect(numbered.report.violations).toEqual(report.violations);
  expect(numbered.report.simulation.isNotRepeated).toBeUndefined();
});

test("the report names an action inside a conjunction that no walk took", () => {
  const { report } = simulated(WRAPPED, "--workers", "1");
  expect(report.simulation.neverTaken).toEqual(["Next > Never"]);
});

test("a key of release 0.4.0 gives the same trace", () => {
  const text = `${WRAPPED.text}\nQuiet == noise < 980`;
  const key = "w0.6-0-1.8-0-2.6-0-3.8-0-1.8";
  const { report } = simulated({ text, config: `${WRAPPED.config} INVARIANT Quiet` }, "--repeat", key);
  const noises = [0, 2, 17, 123, 862, 990];
  expect(report.violations).toMatchObject([{ trace: noises.map((noise) => ({ state: { noise } })) }]);
  expect(report.simulation.walks).toBe(0);
});
