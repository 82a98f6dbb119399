/** The compact search must not be much larger than the basic one. */

import { expect, test } from "vitest";
import { callsSoFar } from "../../../../src/engine/evaluation/call-frame.ts";
import spec from "../../../fixtures/last-won.ts";
import type { TestOptions } from "../../../support/engine.ts";
import { BASIC, checked } from "../renumbering/endless.ts";

function costOf(options: TestOptions) {
  const before = callsSoFar();
  const found = checked(spec.instantiate({ terms: "any" }), options);
  if (typeof found === "string") throw new Error(found);
  return {
    sets: found.search.store.count,
    calls: callsSoFar() - before,
    isCompact: found.search.rounds!.isCompact,
  };
}

test("a round in each record multiplies no sets, and an unused record gets no placements", {
  tags: "costly",
}, () => {
  const compact = costOf({});
  const basic = costOf(BASIC);
  expect([compact.isCompact, basic.isCompact]).toEqual([true, false]);
  expect(compact.sets).toBeLessThan(basic.sets);
  expect(compact.calls).toBeLessThan(5 * basic.calls);
});
