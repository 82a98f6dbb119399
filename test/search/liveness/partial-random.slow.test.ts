/** A search that stops at a limit reports exactly the violations that lie within its expanded levels. */

import { expect, test } from "vitest";
import randomFair from "../../fixtures/random-fair.ts";
import type { TestOptions } from "../../support/engine.ts";
import { explore } from "../../support/engine.ts";
import { FairOracle } from "../../support/fair-oracle.ts";

const COUNT = Number(process.env.SYSTEMS ?? 40);
const FIRST = Number(process.env.SEED ?? 1);

test(`${COUNT} random systems, stopped at every depth and within a level`, {
  tags: "costly",
  timeout: 1e9,
}, () => {
  const seen = { violated: 0, hidden: 0 };
  for (let seed = FIRST; seed < FIRST + COUNT; seed++) {
    const model = randomFair.instantiate({ seed, processes: 0 });
    const oracle = new FairOracle(model, 5000);
    const isViolated = model.properties.map((one) => oracle.verdictOf(one) === "violated");
    const depths = Array.from({ length: oracle.nodes.at(-1)!.depth + 1 }, (_, depthMax) => ({ depthMax }));
    const limits: TestOptions[] = [...depths, { statesMax: Math.ceil(oracle.nodes.length / 8) }];
    for (const limit of limits) {
      const [reduced, full] = [true, false].map((symmetry) => {
        const found = explore(model, { ...limit, symmetry, deadlock: false, keepGoing: true, audit: false });
        if (found.queued === 0) return found;
        const expected = model.properties.map((one) => oracle.isViolatedWithin(one, found.depth));
        expect(
          found.properties.map(({ verdict }) => verdict),
          `seed ${seed}, symmetry ${symmetry}, ${JSON.stringify(limit)}`,
        ).toEqual(expected.map((isShown) => (isShown ? "violated" : "undecided")));
        expect(found.violations).toHaveLength(expected.filter(Boolean).length);
        seen.violated += found.violations.length;
        seen.hidden += expected.filter((isShown, at) => isViolated[at] && !isShown).length;
        return found;
      });
      if ("depthMax" in limit) expect(reduced!.violations, `seed ${seed}`).toEqual(full!.violations);
    }
  }
  expect(seen.violated).toBeGreaterThan(COUNT / 4);
  expect(seen.hidden).toBeGreaterThan(COUNT / 4);
});
