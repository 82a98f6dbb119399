/** A sample of test/nightly/zab-variants.test.ts: generated variants have the same verdicts without the reductions. */
import { describe, expect, test } from "vitest";
import { READING, REPLACING, type Variant } from "../support/zab-variants/generate.ts";
import { compare } from "../support/zab-variants/search.ts";

const everyNth = (variants: readonly Variant[], step: number): Variant[] =>
  variants.filter((_, at) => at % step === 1);

describe.each([
  { values: { nodes: 2, disconnect: 0, restart: 1 }, variants: everyNth(REPLACING, 3) },
  { values: { nodes: 2, disconnect: 0, restart: 1 }, variants: everyNth(READING, 37) },
  { values: { nodes: 3, requests: 0 }, variants: everyNth(REPLACING, 11) },
])("$values", ({ values, variants }) => {
  test.each(variants)("$name", (variant) => {
    expect(compare(variant, { maxEpoch: 2, ...values }).unnamed).toEqual([]);
  });
});

test.each([
  "own action reads another acked while looking",
  "restarted reads the initial leader while following",
])("the comparison finds that a named reduction hides a violation if %s", (wanted) => {
  const variant = READING.find(({ name }) => name === wanted)!;
  const { differing, unnamed } = compare(variant, { nodes: 2, restart: 1, maxEpoch: 2 });
  expect([differing, unnamed]).toEqual([expect.arrayContaining(["EpochOrder"]), []]);
});
