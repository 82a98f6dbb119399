/** Temporal properties in worker threads: decided and told alike by any number of them, with and without symmetry. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { SearchResult } from "../../../src/search/result.ts";
import { type BundledSpec, bundled } from "../../support/engine.ts";

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundled("random-fair");
});
afterAll(() => spec.dispose());

const SEEDS = [2, 5, 11, 23, 34, 47, 58, 141];

function told({ properties, violations, verdict, stopped }: SearchResult): unknown {
  return { properties, violations, verdict, message: stopped?.message.replace(/^[\d,]+ /, "") };
}

test.each(SEEDS)("system %d with five processes", { tags: "costly", timeout: 120_000 }, async (seed) => {
  const options = { deadlock: false, keepGoing: true } as const;
  const search = (workers: number, symmetry: boolean) =>
    spec.search({ ...options, workers, symmetry, others: "together" }, { seed, processes: 5 });
  const first = await search(1, true);
  expect(first.failure).toBeNull();
  for (const [workers, symmetry] of [
    [2, true],
    [4, true],
    [1, false],
    [4, false],
  ] as const)
    expect(told(await search(workers, symmetry)), `${workers} workers, symmetry ${symmetry}`).toEqual(
      told(first),
    );
});
