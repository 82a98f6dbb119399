/**
 * A search whose levels are expanded by processes that know nothing of each other finds what it finds in memory: counts,
 * levels, verdicts and traces.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import cases, { CASE_NAMES } from "../fixtures/engine-cases.ts";
import lateReads from "../fixtures/late-reads.ts";
import needsIgnored from "../fixtures/needs-ignored.ts";
import { declareTable } from "../fixtures/random-spec.ts";
import { searchableTable } from "../support/all-outside.ts";
import { exploreOnCluster, type Tasks } from "../support/cluster.ts";
import { type Explored, explore, modelOf } from "../support/engine.ts";
import { seedCount } from "../support/full.ts";

/** All but what depends on where the states are, on who was asked what, on all values at once, and causes. */
function lasting(explored: Explored): unknown {
  const { storedBytes: _, ties: __, isOnDisk: ___, specWarnings: ____, growing: _____, ...known } = explored;
  // Only the search in memory records the audit and decides whether a final state stays reachable. A cluster does neither.
  const { audit: ______, mayBeStuck: _______, whyNever, ...rest } = known;
  const violations = rest.violations.map(({ causes: _, trace, ...violation }) => ({
    ...violation,
    trace: trace.map(({ relevant: _, ...step }) => step),
  }));
  return { ...rest, violations, ...(violations.length === 0 && { whyNever }) };
}

const COLD: Tasks = { partitions: 3, blockStates: 7, isWarm: false };
const WARM: Tasks = { partitions: 2, blockStates: 50, isWarm: true };

/** Larger state spaces are left out. */
const STATES_MAX = 1000;

describe("a process that starts in the middle of a search learns the reads of its checks", () => {
  test.each([
    ["an invariant", false, "Small"],
    ["a step property", true, "Grows"],
  ])("%s that reads another variable from some depth on", async (_, step, name) => {
    const model = lateReads.instantiate({ step });
    const found = await exploreOnCluster(model, {}, COLD);
    expect(found.violations.map(({ property }) => property)).toEqual([name]);
    expect(lasting(found)).toEqual(lasting(explore(model, { crossCheck: false })));
  });
});

test.each(["invariant", "budget", "step"] as const)(
  "%s: a cluster keeps the ignored messages that a check needs",
  async (form) => {
    const [onCluster, inMemory] = [needsIgnored.instantiate({ form }), needsIgnored.instantiate({ form })];
    const found = await exploreOnCluster(onCluster, {}, COLD);
    expect(found.violations.map(({ property }) => property)).toEqual(["Holds"]);
    expect(lasting(found)).toEqual(lasting(explore(inMemory, { crossCheck: false })));
    expect(onCluster.ignoreOff).toEqual(inMemory.ignoreOff);
  },
);

test("a cluster knows why an action is never enabled, and that a step property is vacuous", async () => {
  const model = () =>
    modelOf((m) => {
      const count = m.cell("count", 0);
      const restarts = m.budget("restarts", 0);
      m.action("Count", (s) => s.update(count, (n) => (n + 1) % 20));
      m.action("Restart", (s) => s.get(count) === 15 && s.spend(restarts).set(count, 0));
      m.action("Look", (s) => s);
      m.stepProperty("LooksOnly", () => false, { except: ["Count", "Restart"] });
    });
  const found = await exploreOnCluster(model(), {}, COLD);
  expect(found).toMatchObject({
    whyNever: { Restart: "the budget that it spends is 0 (restarts=0)" },
    properties: [{ name: "LooksOnly", verdict: "vacuous" }],
  });
  expect(lasting(found)).toEqual(lasting(explore(model(), { crossCheck: false })));
});

test("random specs agree, with and without symmetry and --continue", {
  tags: "costly",
  timeout: 600_000,
}, async () => {
  await fc.assert(
    fc.asyncProperty(searchableTable, fc.boolean(), async (given, isWarm) => {
      const model = modelOf((m) => declareTable(m, given));
      for (const symmetry of [true, false])
        for (const keepGoing of [true, false]) {
          const options = { symmetry, keepGoing, audit: false as const, crossCheck: false, depthMax: 8 };
          const whole = explore(model, options);
          if (whole.distinct > STATES_MAX) continue;
          expect(lasting(await exploreOnCluster(model, options, isWarm ? WARM : COLD))).toEqual(
            lasting(whole),
          );
        }
    }),
    {
      seed: Number(process.env.DSCHECK_SEED ?? 20261218),
      numRuns: Math.max(seedCount(6, 25), Number(process.env.DSCHECK_RANDOM ?? 0)),
    },
  );
});

describe("every case of the engine", () => {
  // What these do depends on when, or under which names, they are asked.
  const broken = new Set(["math-random", "clock", "remembered-value", "asymmetric-invariant"]);
  test.each(CASE_NAMES.filter((name) => !broken.has(name)))("%s", async (name) => {
    const model = cases.instantiate({ case: name, size: 3 });
    const options = {
      deadlock: false,
      keepGoing: true,
      depthMax: 12,
      audit: false as const,
      crossCheck: false,
    };
    const whole = explore(model, options);
    expect(lasting(await exploreOnCluster(model, options, WARM))).toEqual(lasting(whole));
  });
});
