/** What a reduction of a spec rests on is checked in every search, and nothing is said to hold where that fails. */

import { describe, expect, test } from "vitest";
import type { Model } from "../../../src/spec/model/model.ts";
import mergedWriters from "../../fixtures/merged-writers.ts";
import { exploreOnCluster } from "../../support/cluster.ts";
import type { TestOptions } from "../../support/engine.ts";
import { type Explored, explore, modelOf, reusedMemory } from "../../support/engine.ts";
import { MemoryStorage } from "../../support/storage.ts";

type Search = (model: Model, options: TestOptions) => Explored | Promise<Explored>;

const SEARCHES: readonly (readonly [string, Search])[] = [
  ["in memory", (model, options) => explore(model, options)],
  [
    "on disk",
    (model, options) => {
      const checkpoint = { directory: "", everySeconds: 0, resume: false, isDisk: true, statesInMemory: 2 };
      return explore(model, { ...options, checkpoint }, reusedMemory(model, 3, true), new MemoryStorage());
    },
  ],
  [
    "at random",
    (model, options) => explore(model, { ...options, task: { name: "sample", width: 100, seed: 1 } }),
  ],
  [
    "on a cluster",
    (model, options) => exploreOnCluster(model, options, { partitions: 2, blockStates: 3, isWarm: false }),
  ],
];

const verdicts = ({ properties }: Explored): unknown =>
  Object.fromEntries(properties.map(({ name, verdict }) => [name, verdict]));

test("without the reduction the other property fails by itself", () => {
  const model = mergedWriters.instantiate({ leaders: 2, reduced: false });
  const { violations, properties } = explore(model, { properties: ["Agreement"] });
  expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([["Agreement", 4]]);
  expect(properties).toHaveLength(1);
});

describe.each(SEARCHES)("a search %s", (_, search) => {
  const broken = mergedWriters.instantiate({ leaders: 2, reduced: true });

  test.each([[["Agreement"]], [[]]])(
    "checks the properties on which the shortcut rests, if %j is selected",
    async (properties) => {
      const { violations } = await search(broken, { properties });
      expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([
        ["OneLeader", 2],
      ]);
    },
  );

  test("that continues reports no other property as holding", async () => {
    expect(verdicts(await search(broken, { keepGoing: true }))).toEqual({
      OneLeader: "violated",
      Agreement: "undecided",
      Written: "reached",
    });
  });

  test("reports a pass if the properties on which the shortcut rests hold", async () => {
    const found = await search(mergedWriters.instantiate({ leaders: 1, reduced: true }), {
      properties: ["Agreement"],
    });
    expect(verdicts(found)).toEqual({ OneLeader: "holds", Agreement: "holds" });
  });
});

test.each<[string, (m: Model) => void, string]>([
  [
    "a property that does not exist",
    (m) => m.restsOn("writers", ["OneLeadr"]),
    'm.restsOn("writers") names the property OneLeadr, which does not exist; did you mean OneLeader?',
  ],
  [
    "a goal",
    (m) => m.restsOn("writers", ["Led"]),
    'm.restsOn("writers") accepts only invariants and step properties, and Led is neither',
  ],
  [
    "nothing",
    (m) => m.restsOn("writers", []),
    'm.restsOn("writers") names no property, and has no effect; remove it',
  ],
])("a reduction that rests on %s is refused", (_, rest, message) => {
  const declare = (): Model =>
    modelOf((m) => {
      const leader = m.cell("leader", false);
      m.action("Lead", (s) => (s.get(leader) ? undefined : s.set(leader, true)));
      m.invariant("OneLeader", () => true);
      m.reachable("Led", (s) => s.get(leader));
      rest(m);
    });
  expect(declare).toThrow(message);
});
