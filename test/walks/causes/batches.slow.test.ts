/** A worker's part of one batch of walks on a library that has two bugs. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { WalkBatch, WalkReport } from "../../../src/walks/batch.ts";
import type { CausedFailure } from "../../../src/walks/causes/traced.ts";
import { type BundledSpec, bundled } from "../../support/engine.ts";

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundled("test/real-code/driver/fixtures/store.ts");
});
afterAll(() => spec.dispose());

/** Returns the causes that the batch reports. */
async function causesOfBatch(changes: Partial<WalkBatch>): Promise<CausedFailure[]> {
  const batch: WalkBatch = {
    firstWalk: 0,
    statesMax: 800,
    endsIfStale: false,
    seed: 1,
    shrinkSecondsMax: null,
    varies: false,
    patience: 1,
    holding: [],
    refuted: [],
    known: [],
    causes: { traced: [], listed: [], routine: ["Write", "Trunc", "Sync"], direct: [] },
    seen: { values: new SharedArrayBuffer(1024), states: new SharedArrayBuffer(1024) },
    walking: new SharedArrayBuffer(4),
    ...changes,
  };
  const causes: CausedFailure[] = [];
  const onWalks = ({ candidate }: WalkReport): void => {
    if (candidate?.route?.caused !== undefined) causes.push(candidate.route.caused);
  };
  const task = { name: "walk-batch", batch, keepsIgnored: false } as const;
  const { failure } = await spec.search(
    { task, workers: 1, deadlock: false },
    { bugs: "trunc,snapshot", direct: "" },
    { onWalks },
  );
  expect(failure).toBeNull();
  return causes;
}

test("only a continuing batch continues after a finding, and it reports each bug once", async () => {
  expect(await causesOfBatch({})).toHaveLength(1);
  const causes = await causesOfBatch({ channel: "two bugs" });
  expect(causes.map(({ cause }) => cause.name).sort()).toEqual([
    "TotalOrder at DIFF with Snapshot",
    "TotalOrder at TRUNC",
  ]);
  expect(causes.filter(({ isHalfShrunk }) => isHalfShrunk)).toEqual([]);
});

test("a cause is marked if its shrinking runs out of time", async () => {
  expect(await causesOfBatch({ shrinkSecondsMax: 0 })).toMatchObject([{ isHalfShrunk: true }]);
});
