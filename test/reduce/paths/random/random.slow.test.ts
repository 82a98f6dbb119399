/** The search by paths agrees with the other searches on random specs. DSCHECK_RANDOM=3000 tries more of them. */
import { expect, test } from "vitest";
import { seedCount } from "../../../support/full.ts";
import { MORE, TIMEOUT_MS } from "../../../support/random-runs.ts";
import { seedsFrom } from "../../compare.ts";
import { type Comparison, compareOrderSeed, compareSeed } from "./compare.ts";
import { ORDER_FEATURES } from "./order-spec.ts";
import { FEATURES } from "./random-spec.ts";

/**
 * The search must object to such a spec if it meets `Choose`: that action forbids symmetry, and `arrange` needs it.
 * The verdicts that it does give are compared like all others.
 */
function isUnfit({ features }: Comparison): boolean {
  const isArranged = features.includes("uneven starts") || features.includes("initial messages");
  return isArranged && features.includes("scalarsets") && features.includes("each pair once");
}

test("no verdict is wrong, and most checks with each feature get one", {
  tags: "costly",
  timeout: TIMEOUT_MS,
}, () => {
  const comparisons = seedsFrom(1, MORE || seedCount(100, 1000)).flatMap((seed) => compareSeed(seed));
  const fit = comparisons.filter((comparison) => !isUnfit(comparison));
  for (const feature of [...FEATURES, "--continue", "step properties"] as const)
    for (const verdict of ["HOLDS", "VIOLATED"]) {
      const checks = fit.filter(
        ({ features, expected }) => features.includes(feature) && expected === verdict,
      );
      const decided = checks.filter(({ objection }) => objection === null);
      expect.soft(decided.length, `${verdict} with ${feature}`).toBeGreaterThan(checks.length / 2);
    }
});

test("no verdict is wrong if single instances see the order of ids, and most checks get one", {
  tags: "costly",
  timeout: TIMEOUT_MS,
}, () => {
  const comparisons = seedsFrom(1, MORE || seedCount(60, 1000)).flatMap((seed) => compareOrderSeed(seed));
  for (const feature of ORDER_FEATURES) {
    const checks = comparisons.filter(({ features }) => features.includes(feature));
    const decided = checks.filter(({ objection }) => objection === null);
    expect.soft(decided.length, feature).toBeGreaterThan(checks.length / 2);
  }
});
