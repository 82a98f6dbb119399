/**
 * The search against the reference search, which shares nothing with it but the spec's functions, on random specs: with one worker,
 * without symmetry. random-models.slow.test.ts has the oracle, symmetry and worker threads.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { RuleError } from "../../src/spec/errors.ts";
import type { Model } from "../../src/spec/model/model.ts";
import { declareTable, type Table } from "../fixtures/random-spec.ts";
import { REFUSAL } from "../support/all-outside.ts";
import { explore, modelOf } from "../support/engine.ts";
import { oracleOf } from "../support/oracle.ts";
import { MORE, parameters, STATES_MAX, TIMEOUT_MS } from "../support/random-runs.ts";
import { Reference, type ReferenceResult } from "../support/reference.ts";
import { table } from "../support/tables.ts";

/** The reference search's result; specs in which something throws do not count. */
function referenceRun(model: Model, depthMax: number | null): ReferenceResult {
  try {
    return new Reference(model).run(depthMax === null ? {} : { depthMax });
  } catch (error) {
    fc.pre(error instanceof RuleError);
    throw error;
  }
}

test("agrees with the reference search on counts by depth, violations and reachability", {
  tags: "costly",
  timeout: TIMEOUT_MS,
}, async () => {
  await fc.assert(
    fc.property(table, (made) => {
      const text = JSON.stringify(made);
      const model = modelOf((m) => declareTable(m, JSON.parse(text) as Table));
      const { depthMax } = oracleOf(model, STATES_MAX);
      const reference = referenceRun(model, depthMax);
      const search = () => explore(model, { symmetry: false, depthMax, audit: false, crossCheck: false });
      if (reference.distinctByDepth.every((count) => count === 0) && reference.violated.size === 0) {
        expect(search).toThrow(REFUSAL);
        return;
      }
      const outcomes = search();
      const depths = reference.distinctByDepth.length;
      expect(outcomes.levels.slice(0, depths)).toEqual(depths === 0 ? [] : reference.distinctByDepth);
      expect(outcomes.generated).toBe(reference.generatedByDepth.reduce((sum, n) => sum + n, 0));
      expect(outcomes.actions).toEqual(Object.fromEntries(reference.actions));
      const violated = outcomes.properties
        .filter(({ verdict }) => verdict === "violated")
        .map(({ name }) => name);
      expect(violated.sort()).toEqual(
        [...reference.violated.keys()].filter((name) => name !== "deadlock").sort(),
      );
      for (const { property, trace } of outcomes.violations)
        expect(trace.length - 1).toBe(reference.violated.get(property));
      for (const { property, steps } of outcomes.reached)
        expect(steps).toBe(reference.reached.get(property) ?? null);
    }),
    parameters(Math.ceil((MORE || 40) / 2), false),
  );
});
