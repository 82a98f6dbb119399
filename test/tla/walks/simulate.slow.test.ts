/** `--simulate` on TLA+ specs, from the walks to the report. */
import { afterAll, expect, test } from "vitest";
import { gapsInWords } from "../../../src/report/text/simulation-text.ts";
import { Scratch } from "../../cli/binary.ts";
import { type CheckOptions, type CheckReport, checked } from "../../support/check.ts";
import { filesOf, type TlaCase } from "../models.ts";
import { WRAPPED } from "./specs.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function simulated(one: TlaCase, options: CheckOptions = {}): Promise<CheckReport> {
  const [, file] = Object.entries(filesOf(one)).map(([name, text]) => scratch.write(name, text));
  return checked(file, { simulate: true, maxStates: 2000, ...options });
}

const SHORT = { ...WRAPPED, config: `${WRAPPED.config} INVARIANT Short` };

test("walks leave out an action inside a conjunction, and a search confirms their shrunk path", {
  tags: "costly",
}, async () => {
  const report = await simulated(SHORT);
  expect(report.exitCode).toBe(12);
  expect(report.violations).toMatchObject([{ property: "Short", trace: { length: 21 } }]);
  expect(report.simulation!.repeat).toMatch(/^w/);
  const numbered = await simulated(SHORT, { workers: 2, repeat: `n${report.simulation!.walks - 1}` });
  expect(numbered.violations).toEqual(report.violations);
  expect(numbered.simulation!.isNotRepeated).toBeUndefined();
});

test("the report names an action inside a conjunction that no walk took", async () => {
  const report = await simulated(WRAPPED);
  expect(report.simulation!.neverTaken).toEqual(["Next > Never"]);
});

test.each(["CONSTRAINT Small", "ACTION_CONSTRAINT StaysSmall"])(
  "an action whose steps all leave the %s is never taken",
  async (constraint) => {
    const text = String.raw`VARIABLES v, size
Init == v = [n \in 1..6 |-> 0] /\ size = 0
Tick == \E n \in 1..6 : v' = [v EXCEPT ![n] = (@ + 1) % 30] /\ UNCHANGED size
Grow == size' = 500 /\ UNCHANGED v
Next == Tick \/ Grow
Small == size < 100
StaysSmall == size' < 100`;
    const report = await simulated({ text, config: constraint });
    expect(report.simulation!.neverTaken).toEqual(["Grow"]);
  },
);

test("a key of release 0.4.0 gives the same trace", async () => {
  const text = `${WRAPPED.text}\nQuiet == noise < 980`;
  const key = "w0.6-0-1.8-0-2.6-0-3.8-0-1.8";
  const report = await simulated({ text, config: `${WRAPPED.config} INVARIANT Quiet` }, { repeat: key });
  const noises = [0, 2, 17, 123, 862, 990];
  expect(report.violations).toMatchObject([{ trace: noises.map((noise) => ({ state: { noise } })) }]);
  expect(report.simulation!.walks).toBe(0);
});

test("the first walk ignores the guess that a counter is a budget", { tags: "costly" }, async () => {
  const text = String.raw`VARIABLES clock, v
Init == clock = 0 /\ v = [n \in 1..4 |-> 0]
Advance == clock' = clock + 1 /\ v' = v
Write(n) == clock > 0 /\ \E x \in 0..20 : v' = [v EXCEPT ![n] = x] /\ clock' = clock
Next == Advance \/ \E n \in 1..4 : Write(n)
Early == clock < 32`;
  const report = await simulated({ text, config: "INVARIANT Early" });
  expect([report.exitCode, report.simulation!.walks]).toEqual([12, 1]);
});

test("the report says where it does not count inner actions", async () => {
  const text = String.raw`VARIABLE x
Init == x = 0
Never == x < 0 /\ x' = 0
Next == x >= 0 /\ IF x < 0 THEN Never ELSE x' \in {x + 1, 7 * x + 2} /\ x' < 100000`;
  const { simulation } = await simulated({ text });
  expect(gapsInWords(simulation!)).toEqual([
    "every counted action was taken",
    "not counted: the actions inside Next",
  ]);
});
