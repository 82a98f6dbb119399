/** The search by paths agrees with the other searches on random specs. DSCHECK_RANDOM=3000 tries more of them. */
import { expect, test } from "vitest";
import { seedCount } from "../../../support/full.ts";
import { MORE, TIMEOUT_MS } from "../../../support/random-runs.ts";
import { seedsFrom } from "../../compare.ts";
import { compareSeed } from "./compare.ts";
import { FEATURES } from "./random-spec.ts";

test("no verdict is wrong, and most checks with each feature get one", {
  tags: "costly",
  timeout: TIMEOUT_MS,
}, () => {
  const comparisons = seedsFrom(1, MORE || seedCount(100, 1000)).flatMap((seed) => compareSeed(seed));
  for (const feature of [...FEATURES, "--continue", "step properties"] as const)
    for (const verdict of ["HOLDS", "VIOLATED"]) {
      const checks = comparisons.filter(
        ({ features, expected }) => features.includes(feature) && expected === verdict,
      );
      const decided = checks.filter(({ objection }) => objection === null);
      expect.soft(decided.length, `${verdict} with ${feature}`).toBeGreaterThan(checks.length / 2);
    }
});
