/** The outcomes of random walks on a TLA+ spec whose violations are too deep for the samples. */
import { afterAll, expect, test } from "vitest";
import { Scratch } from "../../cli/binary.ts";
import { type CheckOptions, type CheckReport, checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const COUNTERS = String.raw`---- MODULE Counters ----
EXTENDS Naturals, FiniteSets
VARIABLE count
Places == 1..6
Init == count = [p \in Places |-> 0]
Up(p) == count[p] < 9 /\ count' = [count EXCEPT ![p] = @ + 1]
Next == \E p \in Places : Up(p)
Full == Cardinality({p \in Places : count[p] = 9})
NoneFull == Full = 0
FewFull == Full < 2
StaysOpen == Full' = 0
====
`;

function simulated(config: string, options: CheckOptions = {}): Promise<CheckReport> {
  scratch.write("Counters.cfg", `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`);
  const file = scratch.write("Counters.tla", COUNTERS);
  return checked(file, { simulate: true, maxStates: 1000, ...options });
}

test("--continue finds each violation, and its key repeats all of them with more workers", {
  tags: "costly",
}, async () => {
  const config = "INVARIANTS NoneFull FewFull";
  const report = await simulated(config, { continue: true });
  expect(report.exitCode).toBe(12);
  expect(report.violations).toMatchObject([
    { property: "NoneFull", trace: { length: 10 } },
    { property: "FewFull", trace: { length: 19 } },
  ]);
  const again = await simulated(config, { continue: true, workers: 2, repeat: report.simulation!.repeat! });
  expect(again.violations).toEqual(report.violations);
  expect(again.simulation!.walks).toBe(0);
});

test("walks obey an action constraint, and finding nothing gives no verdict", async () => {
  const report = await simulated("INVARIANT FewFull ACTION_CONSTRAINT StaysOpen");
  expect(report.exitCode).toBe(152);
  expect(report.properties).toMatchObject([{ name: "FewFull", verdict: "undecided" }]);
  expect(report.simulation!.walks).toBeGreaterThan(0);
});

test("a stop names the given time limit, not the share of one search", async () => {
  const report = await simulated("INVARIANT FewFull", { maxSeconds: 0.01 });
  expect(report.stopped!.message).toContain("--max-seconds 0.01:");
});
