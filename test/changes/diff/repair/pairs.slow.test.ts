/** The verdicts of `--max-nodes` on generated pairs of a bug and a repair, against the reference search. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { RepairReport } from "../../../../src/changes/diff/repair/repair-report.ts";
import { dscheck } from "../../../cli/binary.ts";
import vote from "../../../fixtures/repaired-vote.ts";
import { seedCount } from "../../../support/full.ts";
import { Reference } from "../../../support/reference.ts";

const SPEC = "test/fixtures/repaired-vote.ts";

const models = fc.record({
  nodes: fc.constantFrom(2, 3),
  candidates: fc.constantFrom(2, 3),
  network: fc.constantFrom("bag", "set", "fifo"),
  hopeless: fc.boolean(),
});
const MODELS = [
  { nodes: 2, candidates: 2, network: "bag", hopeless: false },
  { nodes: 2, candidates: 2, network: "fifo", hopeless: true },
  ...(await fc.sample(models, { seed: 1, numRuns: seedCount(1, 12) })),
];
type Values = (typeof MODELS)[number];

/** Returns the violations and the missed goals of a plain check. */
function failuresOf(values: Values, version: string): string[] {
  const model = vote.instantiate(vote.resolve({ ...values, version }));
  const { violated, reached } = new Reference(model).run();
  if (violated.size > 0) return [...violated.keys()];
  return model.properties.flatMap(({ kind, name }) =>
    kind === "reachable" && !reached.has(name) ? name : [],
  );
}

function repairedIn(values: Values, version: string, ...options: string[]): boolean | null {
  const set = Object.entries({ ...values, "new:version": version }).flatMap((pair) => [
    "--set",
    pair.join("="),
  ]);
  const words = ["diff", SPEC, ...set, "--max-nodes", `${values.nodes}`, "--workers", "1", ...options];
  return (JSON.parse(dscheck([...words, "--format", "json"]).stdout) as RepairReport).repaired;
}

describe.each(MODELS)(
  "$nodes nodes, $candidates candidates, $network, hopeless goal: $hopeless",
  (values) => {
    const shared = values.hopeless ? ["TooMany"] : [];

    test("the bug violates its invariant", () => {
      expect(failuresOf(values, "bug")).toEqual(["OneLeader"]);
    });

    test.each([
      ["correct", shared, values.hopeless ? null : true],
      ["unchanged", ["OneLeader"], false],
      ["deadlocks", ["deadlock"], false],
      ["switched-off", ["Elected", ...shared], false],
      ["spends-more", shared, null],
    ])("the repair %s fails %j, and gets %s with and without --reduce", (version, failures, repaired) => {
      expect(failuresOf(values, version)).toEqual(failures);
      expect([repairedIn(values, version), repairedIn(values, version, "--reduce")]).toEqual([
        repaired,
        repaired,
      ]);
    });
  },
);
