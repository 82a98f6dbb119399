/** Temporal properties of random systems are decided as by the textbook, with and without symmetry, and told alike. */
import { expect, test } from "vitest";
import randomFair from "../../fixtures/random-fair.ts";
import { explore } from "../../support/engine.ts";
import { FairOracle } from "../../support/fair-oracle.ts";
import { seedCount } from "../../support/full.ts";

const COUNT = Number(process.env.SYSTEMS ?? seedCount(100, 300));
const FIRST = Number(process.env.SEED ?? 1);

test(`${COUNT} random systems`, { tags: "costly", timeout: 1e9 }, () => {
  const seen = new Map<string, number>();
  for (let seed = FIRST; seed < FIRST + COUNT; seed++) {
    const model = randomFair.instantiate({ seed, processes: 0 });
    const oracle = new FairOracle(model, 5000);
    const expected = Object.fromEntries(model.properties.map((one) => [one.name, oracle.verdictOf(one)]));
    const search = (symmetry: boolean) => {
      try {
        return explore(model, { symmetry, deadlock: false, keepGoing: true, audit: seed % 4 === 0 });
      } catch (error) {
        throw new Error(`seed ${seed}, symmetry ${symmetry}`, { cause: error });
      }
    };
    const [reduced, full] = [true, false].map(search);
    for (const found of [reduced!, full!]) {
      const verdicts = Object.fromEntries(found.properties.map(({ name, verdict }) => [name, verdict]));
      expect(verdicts, `seed ${seed}`).toEqual(expected);
    }
    expect(reduced!.violations, `seed ${seed}`).toEqual(full!.violations);
    for (const verdict of Object.values(expected)) seen.set(verdict, (seen.get(verdict) ?? 0) + 1);
  }
  // Each verdict is met, or nothing is shown.
  for (const verdict of ["holds", "violated", "undecided", "vacuous"])
    expect(seen.get(verdict) ?? 0).toBeGreaterThan(0);
});
