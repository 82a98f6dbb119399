/** Every run of the patterns by the oracle, and a project that begins with each pattern. */
// Resumes at any test.
import { expect, onTestFinished, test } from "vitest";
import patterns from "../../specs/patterns/index.ts";
import { dscheck, Scratch } from "../cli/binary.ts";
import { DEFAULTS } from "../support/engine.ts";
import { Oracle } from "../support/oracle.ts";
import { PATTERN_RUNS } from "../support/patterns.ts";

test.each(PATTERN_RUNS)("the oracle finds what is recorded for $id: $shows", async (run) => {
  const oracle = new Oracle(await run.model(), { depthMax: run.steps, statesMax: 200_000 });
  const { distinct, violations } = oracle.expected({
    ...DEFAULTS,
    symmetry: true,
    keepGoing: true,
    depthMax: run.steps,
  });
  const found = violations
    .filter(({ property }) => run.properties?.includes(property) ?? true)
    .map(({ property, steps }) => [`violated:${property}`, steps]);
  if (run.steps === null) expect(found).toEqual([]);
  else expect(found).toContainEqual([run.expect, run.steps]);
  expect({ distinct }).toMatchObject(run.counts ?? {});
});

test.each(patterns)("a project that begins with $id passes its checks", ({ id, runs }) => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  expect(dscheck(["init", "--pattern", id], scratch.directory).code).toBe(0);
  const { code, stdout } = dscheck(["ci", "--workers", "1"], scratch.directory);
  expect(stdout).toContain(`${runs.length + 1} of ${runs.length + 1} checks as expected`);
  expect(code).toBe(0);
});
