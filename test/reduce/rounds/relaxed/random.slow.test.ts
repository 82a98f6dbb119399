/** A sample of the random protocols of test/nightly/any-rounds.test.ts. */
import { test } from "vitest";
import { expectRelaxedAgreement } from "./random.ts";
import { FIRST_SAMPLES } from "./random-samples.ts";

test("the relaxed search uses each rule, and covers each combination that a bounded search sees", {
  tags: "costly",
}, () => {
  expectRelaxedAgreement(FIRST_SAMPLES, 1);
});
