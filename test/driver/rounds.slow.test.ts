/** A worker's part of one round of walks on a library that has two bugs. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Caused } from "../../src/search/walks/causes/traced.ts";
import type { WalkReport, WalkRound } from "../../src/search/walks/round.ts";
import { type BundledSpec, bundled } from "../support/engine.ts";

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundled("test/driver/fixtures/store.ts");
});
afterAll(() => spec.dispose());

/** Returns the causes that the round reports. */
async function causesOfRound(changes: Partial<WalkRound>): Promise<Caused[]> {
  const round: WalkRound = {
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
    seen: new SharedArrayBuffer(1024),
    walking: new SharedArrayBuffer(4),
    ...changes,
  };
  const causes: Caused[] = [];
  const onWalks = ({ candidate }: WalkReport): void => {
    if (candidate?.route?.caused !== undefined) causes.push(candidate.route.caused);
  };
  const kind = { name: "walks", round, keepsIgnored: false } as const;
  const { failure } = await spec.search(
    { kind, workers: 1, deadlock: false },
    { bugs: "trunc,snapshot", direct: "" },
    { onWalks },
  );
  expect(failure).toBeNull();
  return causes;
}

test("only a continuing round goes on after a finding, and it reports each bug once", async () => {
  expect(await causesOfRound({})).toHaveLength(1);
  const causes = await causesOfRound({ channel: "two bugs" });
  expect(causes.map(({ cause }) => cause.name).sort()).toEqual([
    "TotalOrder at DIFF with Snapshot",
    "TotalOrder at TRUNC",
  ]);
  expect(causes.filter(({ isHalfShrunk }) => isHalfShrunk)).toEqual([]);
});

test("a cause is marked if its shrinking runs out of time", async () => {
  expect(await causesOfRound({ shrinkSecondsMax: 0 })).toMatchObject([{ isHalfShrunk: true }]);
});
