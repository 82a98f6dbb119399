/** `--simulate` on TLA+ specs, from the walks to the report. */
import { afterAll, expect, test } from "vitest";
import { gapsInWords } from "../../../src/report/text/simulation-text.ts";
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

test.each(["CONSTRAINT Small", "ACTION_CONSTRAINT StaysSmall"])(
  "an action whose steps all leave the %s is never taken",
  (constraint) => {
    const text = String.raw`VARIABLES v, size
Init == v = [n \in 1..6 |-> 0] /\ size = 0
Tick == \E n \in 1..6 : v' = [v EXCEPT ![n] = (@ + 1) % 30] /\ UNCHANGED size
Grow == size' = 500 /\ UNCHANGED v
Next == Tick \/ Grow
Small == size < 100
StaysSmall == size' < 100`;
    const { report } = simulated({ text, config: constraint }, "--workers", "1");
    expect(report.simulation.neverTaken).toEqual(["Grow"]);
  },
);

test("a key of release 0.4.0 gives the same trace", () => {
  const text = `${WRAPPED.text}\nQuiet == noise < 980`;
  const key = "w0.6-0-1.8-0-2.6-0-3.8-0-1.8";
  const { report } = simulated({ text, config: `${WRAPPED.config} INVARIANT Quiet` }, "--repeat", key);
  const noises = [0, 2, 17, 123, 862, 990];
  expect(report.violations).toMatchObject([{ trace: noises.map((noise) => ({ state: { noise } })) }]);
  expect(report.simulation.walks).toBe(0);
});

test("the first walk ignores the guess that a counter is a budget", () => {
  const text = String.raw`VARIABLES clock, v
Init == clock = 0 /\ v = [n \in 1..4 |-> 0]
Advance == clock' = clock + 1 /\ v' = v
Write(n) == clock > 0 /\ \E x \in 0..20 : v' = [v EXCEPT ![n] = x] /\ clock' = clock
Next == Advance \/ \E n \in 1..4 : Write(n)
Early == clock < 32`;
  const { code, report } = simulated({ text, config: "INVARIANT Early" }, "--workers", "1");
  expect([code, report.simulation.walks]).toEqual([12, 1]);
});

test("the report says where it does not count inner actions", () => {
  const text = String.raw`VARIABLE x
Init == x = 0
Never == x < 0 /\ x' = 0
Next == x >= 0 /\ IF x < 0 THEN Never ELSE x' \in {x + 1, 7 * x + 2} /\ x' < 100000`;
  const { simulation } = simulated({ text }, "--workers", "1").report;
  expect(gapsInWords(simulation)).toEqual([
    "every counted action was taken",
    "not counted: the actions inside Next",
  ]);
});
