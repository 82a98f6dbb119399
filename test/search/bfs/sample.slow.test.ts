/** Searches that leave states out (`--simulate`), on random specs: what they find is there, and no step of it is too many. */
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { shortened } from "../../../src/search/trace/shorten.ts";
import { declareTable, type Table } from "../../fixtures/random-spec.ts";
import { expectTraces } from "../../support/agreement.ts";
import { type BundledSpec, bundled, explore, modelOf } from "../../support/engine.ts";
import { seedCount } from "../../support/full.ts";
import { Oracle, TooManyStates } from "../../support/oracle.ts";
import { table } from "../../support/tables.ts";

const SEED = 20261217;
const TIMEOUT_MS = 600_000;

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundled("random-spec");
});
afterAll(() => spec.dispose());

function oracleOf(text: string): Oracle {
  const model = modelOf((m) => declareTable(m, JSON.parse(text) as Table));
  try {
    return new Oracle(model, { depthMax: null, statesMax: 400 });
  } catch (error) {
    fc.pre(!(error instanceof TooManyStates));
    throw error;
  }
}

test("a sample finds only real violations, and a complete sample finds all of them", {
  tags: "costly",
  timeout: TIMEOUT_MS,
}, async () => {
  const seen = { sampled: 0, violated: 0 };
  await fc.assert(
    fc.property(table, fc.integer({ min: 1, max: 6 }), fc.nat(), (made, width, seed) => {
      const oracle = oracleOf(JSON.stringify(made));
      const options = { symmetry: true, keepGoing: false, deadlock: true };
      const outcomes = explore(oracle.model, { ...options, task: { name: "sample", width, seed } });
      expectTraces(outcomes.violations, oracle);
      const all = oracle.expected({ ...options, keepGoing: true, depthMax: null });
      for (const { property, trace } of outcomes.violations) {
        const shortest = all.violations.find((violation) => violation.property === property);
        expect(shortest, `${property} is violated`).toBeDefined();
        expect(trace.length - 1).toBeGreaterThanOrEqual(shortest!.steps);
        seen.violated++;
      }
      if (outcomes.isSampled) seen.sampled++;
      else expect(outcomes).toMatchObject({ violations: explore(oracle.model, options).violations });
    }),
    { seed: SEED, numRuns: seedCount(20, 40) },
  );
  // All that is to be told apart was there.
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(0);
});

test("any number of workers leaves out the same states", {
  tags: "costly",
  timeout: TIMEOUT_MS,
}, async () => {
  await fc.assert(
    fc.asyncProperty(table, fc.nat(), async (made, seed) => {
      const text = JSON.stringify(made);
      oracleOf(text);
      const found = [];
      for (const workers of [1, 3]) {
        const result = await spec.search(
          { keepGoing: true, workers, task: { name: "sample", width: 4, seed } },
          { table: text, crowded: workers === 3 },
        );
        const { seconds: _seconds, memory: _memory, workers: _workers, ...rest } = result;
        // crowding.ts changes these two variables of its module, and that is reported.
        const expected = workers === 3 ? ["calls", "control"] : [];
        const specWarnings = rest.specWarnings.filter(
          ({ kind, name }) => kind !== "outside" || !expected.includes(name),
        );
        found.push({ ...rest, specWarnings });
      }
      expect(found[1]).toEqual(found[0]);
    }),
    { seed: SEED, numRuns: seedCount(3, 6) },
  );
});

test("shrinking removes the steps that the failure does not need, and those after it", async () => {
  // Fails as soon as 3 and 7 have happened, in this order.
  const follow = (steps: readonly number[]): readonly number[] | null => {
    const seven = steps.indexOf(7, steps.indexOf(3) + 1);
    return steps.includes(3) && seven >= 0 ? steps.slice(0, seven + 1) : null;
  };
  await fc.assert(
    fc.property(fc.array(fc.nat(9)), fc.array(fc.nat(9)), fc.array(fc.nat(9)), (a, b, c) => {
      expect(shortened([...a, 3, ...b, 7, ...c], follow)).toEqual([3, 7]);
    }),
  );
});
