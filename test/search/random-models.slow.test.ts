/**
 * The search against the oracle, on random specs.
 *
 * In this thread with one worker: many specs, each with and without symmetry, ending at the first violation
 * and going on. In worker threads, as users run it: fewer, and half of the searches with tables that grow and
 * are forgotten all the time. More of both with DSCHECK_RANDOM=1000 (specs of the first kind; a tenth of the
 * second), another seed with DSCHECK_SEED.
 */
// @module-tag costly
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { declareTable, type Table } from "../fixtures/random-spec.ts";
import { expectOutcomes, expectResult, expectTraces } from "../support/agreement.ts";
import { isRefused, REFUSAL } from "../support/all-outside.ts";
import { type BundledSpec, bundled, explore, modelOf } from "../support/engine.ts";
import { seedCount } from "../support/full.ts";
import { oracleOf } from "../support/oracle.ts";
import { MORE, parameters, STATES_MAX, TIMEOUT_MS } from "../support/random-runs.ts";
import { table } from "../support/tables.ts";

const VARIANTS = [true, false].flatMap((symmetry) =>
  [true, false].flatMap((keepGoing) => [{ symmetry, keepGoing, deadlock: symmetry === keepGoing }]),
);

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundled("random-spec");
});
afterAll(() => spec.dispose());

describe("one worker", () => {
  test("agrees with the oracle on random specs, with and without symmetry", {
    timeout: TIMEOUT_MS,
  }, async () => {
    await fc.assert(
      fc.property(table, (made) => {
        const text = JSON.stringify(made);
        const model = modelOf((m) => declareTable(m, JSON.parse(text) as Table));
        const { oracle, depthMax } = oracleOf(model, STATES_MAX);
        const printed = new Map<string, string>();
        for (const options of VARIANTS) {
          // The audit evaluates more than a search must, which hides what is skipped wrongly. The cross-check costs more
          // than the search, and finds nothing that the oracle does not: one for each spec shows that it agrees.
          const crossCheck = options.symmetry && options.keepGoing;
          const search = () =>
            explore(model, { ...options, depthMax, audit: !options.keepGoing, crossCheck });
          const expected = oracle.expected({ ...options, depthMax });
          if (isRefused(expected)) {
            expect(search).toThrow(REFUSAL);
            continue;
          }
          const outcomes = search();
          expectOutcomes(outcomes, expected);
          expectTraces(outcomes.violations, oracle);
          // A trace is told in the spec's own names: symmetry does not change which one is printed.
          for (const violation of outcomes.violations) {
            const key = `${violation.kind} ${violation.property}`;
            const json = JSON.stringify(violation);
            expect(printed.get(key) ?? json).toBe(json);
            printed.set(key, json);
          }
        }
      }),
      parameters(MORE || seedCount(20, 40), false),
    );
  });
});

describe("worker threads", () => {
  test("1, 2 and 4 workers agree with each other and with the oracle", { timeout: TIMEOUT_MS }, async () => {
    await fc.assert(
      fc.asyncProperty(table, async (made) => {
        const text = JSON.stringify(made);
        const model = modelOf((m) => declareTable(m, JSON.parse(text) as Table));
        const { oracle, depthMax } = oracleOf(model, STATES_MAX);
        for (const options of VARIANTS.filter(({ symmetry, keepGoing }) => symmetry === keepGoing)) {
          const expected = oracle.expected({ ...options, depthMax });
          let printed: string | null = null;
          for (const workers of [1, 2, 4]) {
            // Each number of workers searches with crowded tables once, and once without.
            const crowded = options.symmetry === (workers !== 2);
            const result = await spec.search(
              { ...options, depthMax, workers, audit: workers === 2, crossCheck: workers === 2 },
              { table: text, crowded },
            );
            if (isRefused(expected)) {
              expect(result.verdict).toBe("failed");
              expect(result.failure?.message).toContain(REFUSAL);
              continue;
            }
            expectResult(result, expected);
            const json = JSON.stringify(result.violations);
            expect(json, `${workers} workers`).toBe(printed ?? json);
            if (printed === null) expectTraces(result.violations, oracle);
            printed = json;
          }
        }
      }),
      parameters(Math.ceil(MORE / 10) || seedCount(2, 6), true),
    );
  });
});
