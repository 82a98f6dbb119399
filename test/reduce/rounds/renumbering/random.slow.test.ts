/** A sample of the random protocols of test/nightly/any-rounds.test.ts. */
import { expect, test } from "vitest";
import { seedsFrom } from "../../compare.ts";
import { compareEndless } from "./random.ts";

test("a search for any number of rounds sees each combination that a bounded search sees", {
  tags: "costly",
}, () => {
  expect(seedsFrom(1, 4).filter(compareEndless).length).toBeGreaterThan(1);
});
