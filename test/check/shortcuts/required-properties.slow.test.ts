/** The reports of a run tell which properties were checked because a reduction of the spec rests on them. */
import { expect, test } from "vitest";
import type { CheckReport } from "../../../src/report/formats/json.ts";
import { dscheck } from "../../cli/binary.ts";

const SPEC = "test/fixtures/merged-writers.ts";
const BROKEN = [SPEC, "--set", "leaders=2", "--workers", "1"];

test("a selected property is not said to hold where the reduction hides its violation", () => {
  expect(dscheck([...BROKEN, "--property", "Agreement", "--set", "reduced=false"]).code).toBe(12);
  const { code, stdout } = dscheck([...BROKEN, "--property", "Agreement"]);
  expect(code).toBe(12);
  expect(stdout).toContain("VIOLATED: invariant OneLeader after 2 steps");
  expect(stdout).toContain('  no two servers lead; the shortcut "writers" depends on it\n');
  const unwrapped = stdout.replaceAll(/\s+/g, " ");
  expect(unwrapped).toContain('OneLeader is checked too, because the shortcut "writers" depends on it');
  expect(unwrapped).toContain(
    '1 property is undecided: the spec\'s shortcut "writers" assumes OneLeader, which is violated',
  );
});

test("the same applies in a simulation, and if no property is selected", () => {
  expect(dscheck([...BROKEN, "--property", "Agreement", "--simulate"]).code).toBe(12);
  expect(dscheck([...BROKEN, "--no-properties"]).code).toBe(12);
});

test("the JSON document names what was added", () => {
  const { stdout } = dscheck([SPEC, "--property", "Agreement", "--format", "json"]);
  const { added, properties, verdict } = JSON.parse(stdout) as CheckReport;
  expect(added).toEqual([{ property: "OneLeader", reductions: ["writers"] }]);
  expect(properties.map(({ name }) => name)).toEqual(["OneLeader", "Agreement"]);
  expect(verdict).toBe("holds");
});
