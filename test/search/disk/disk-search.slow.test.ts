/**
 * A search whose states are on disk, most of them or all, finds what it finds in memory: counts, levels, verdicts and
 * traces. So it does when another process goes on with it, and with any number of workers.
 */
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { SearchResult } from "../../../src/search/result.ts";
import cases, { CASE_NAMES, REFUSALS } from "../../fixtures/engine-cases.ts";
import { declareTable } from "../../fixtures/random-spec.ts";
import { searchableTable } from "../../support/all-outside.ts";
import { type BundledSpec, bundled, explore, modelOf } from "../../support/engine.ts";
import { seedCount, smallOrLarge } from "../../support/full.ts";
import { keeping, lasting, onDisk, resumedOnDisk } from "../../support/resumption.ts";

/** Larger state spaces are left out. */
const STATES_MAX = 4000;

test("random specs agree, with and without symmetry and --continue", {
  tags: "costly",
  timeout: 600_000,
}, async () => {
  await fc.assert(
    fc.property(
      searchableTable,
      fc.integer({ min: 20, max: 400 }),
      fc.nat(8),
      (given, statesInMemory, depth) => {
        const model = modelOf((m) => declareTable(m, given));
        for (const symmetry of [true, false])
          for (const keepGoing of [true, false]) {
            const options = { symmetry, keepGoing, audit: false, crossCheck: false, depthMax: 10 };
            const whole = explore(model, options);
            if (whole.distinct > STATES_MAX) continue;
            expect(lasting(onDisk(model, options, statesInMemory))).toEqual(lasting(whole));
            expect(lasting(resumedOnDisk(model, options, statesInMemory, { depthMax: depth }))).toEqual(
              lasting(whole),
            );
          }
      },
    ),
    {
      seed: Number(process.env.DSCHECK_SEED ?? 20261218),
      numRuns: Math.max(seedCount(3, 25), Number(process.env.DSCHECK_RANDOM ?? 0)),
    },
  );
});

describe("every case of the engine", () => {
  const impure = new Set(["math-random", "clock"]);
  test.each(CASE_NAMES.filter((name) => !impure.has(name)))("%s", (name) => {
    const model = cases.instantiate({ case: name, size: 3 });
    const options = { deadlock: false, keepGoing: true, crossCheck: false, depthMax: 12 };
    const refusal = REFUSALS[name];
    if (refusal !== undefined) {
      expect(() => explore(model, options)).toThrow(refusal);
      expect(() => onDisk(model, options, 2)).toThrow(refusal);
      return;
    }
    const whole = explore(model, options);
    for (const statesInMemory of [1, 30])
      expect(lasting(onDisk(model, options, statesInMemory))).toEqual(lasting(whole));
  });
});

describe("in worker threads", { tags: "costly" }, () => {
  let spec: BundledSpec;
  beforeAll(async () => {
    spec = await bundled("engine-cases");
  });
  afterAll(() => spec.dispose());

  const same = ({ seconds: _, memory: __, workers: ___, ...rest }: SearchResult): unknown => rest;

  test.each<[string, number, number]>([
    smallOrLarge(["one-cell", 14, 350], ["one-cell", 20, 1000]),
    smallOrLarge(["growth", 300, 300], ["growth", 1000, 1000]),
  ])("%s of size %d, with %d states in memory", async (name, size, statesInMemory) => {
    const options = { deadlock: false, keepGoing: true, crossCheck: false };
    const whole = await spec.search(options, { case: name, size });
    expect(whole.failure).toBeNull();
    for (const workers of [1, 2, 3]) {
      const directory = mkdtempSync(join(tmpdir(), "dscheck-disk-"));
      try {
        const checkpoint = { ...keeping(statesInMemory), directory, everySeconds: 600 };
        const result = await spec.search({ ...options, workers, checkpoint }, { case: name, size });
        expect(same(result)).toEqual(same(whole));
        // Whoever has told the result removes them.
        expect(readdirSync(directory).some((file) => file.startsWith("sorted-"))).toBe(true);
      } finally {
        rmSync(directory, { recursive: true, force: true });
      }
    }
  });
});
