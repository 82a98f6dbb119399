/** Random walks, their shrinker and their guides, compared with the reference search on random specs. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import raft from "../../specs/raft.ts";
import { keysText, parseKeys } from "../../src/check/options/repeat-keys.ts";
import { defineSpec, faultBudget, integer, type Model } from "../../src/index.ts";
import { guideOf, statesOf } from "../../src/walks/guide.ts";
import { ModelSystem } from "../../src/walks/model-system.ts";
import { Random } from "../../src/walks/random.ts";
import { MixedSchedule } from "../../src/walks/schedule.ts";
import { Shrinker } from "../../src/walks/shrink.ts";
import { VariedModels } from "../../src/walks/varied-models.ts";
import { walk } from "../../src/walks/walk.ts";
import { declareTable } from "../fixtures/random-spec.ts";
import { explore, modelOf, reusedMemory } from "../support/engine.ts";
import { seedCount } from "../support/full.ts";
import { Oracle, TooManyStates } from "../support/oracle.ts";
import { table } from "../support/tables.ts";

const systemOf = (model: Model, which = 0, known: string[] = []) =>
  new ModelSystem(model, reusedMemory(model, which), { properties: null, deadlock: true, known });

function walkOf(system: ModelSystem, number: number) {
  const start = number % system.starts.length;
  const empty = { start, steps: [], failure: system.startFailures[start] };
  return empty.failure === null ? walk(system, new MixedSchedule(new Random(1, number)), empty, 40) : empty;
}

function violationsOf(model: Model) {
  try {
    const oracle = new Oracle(model, { depthMax: null, statesMax: 300 });
    return oracle.expected({ symmetry: false, keepGoing: true, deadlock: true, depthMax: null }).violations;
  } catch (error) {
    fc.pre(!(error instanceof TooManyStates));
    throw error;
  }
}

test("walks fail exactly in the small specs that have a violation, and are the same on another engine", {
  tags: "costly",
  timeout: 900_000,
}, async () => {
  let holdingCount = 0;
  await fc.assert(
    fc.property(table, (made) => {
      const model = modelOf((m) => declareTable(m, made));
      // Most random specs fail at once. Walks pass these violations, so that they have to find the deeper ones.
      const all = violationsOf(model);
      const known = all.filter(({ steps }) => steps < 2).map(({ property }) => property);
      const expected = all.filter(({ property }) => !known.includes(property));
      const system = systemOf(model, 0, known);
      fc.pre(system.starts.length > 0 && (expected.length > 0 || ++holdingCount <= 3));
      const paths = Array.from({ length: 200 }, (_, number) => walkOf(system, number));
      const failed = paths.filter(({ failure }) => failure !== null);
      expect(failed.length > 0).toBe(expected.length > 0);
      for (const { failure } of failed) expect(expected.map(({ property }) => property)).toContain(failure);
      const fresh = systemOf(model, 1, known);
      expect(guideOf(fresh, walkOf(fresh, 199))).toBe(guideOf(system, paths[199]));
      if (failed.length === 0) return;
      const shrunk = new Shrinker(system, new Random(1, 0), () => false).shrunk(failed[0]);
      const shortest = expected.find(({ property }) => property === failed[0].failure)!;
      expect(shrunk.failure).toBe(shortest.property);
      expect(shrunk.steps.length).toBeGreaterThanOrEqual(shortest.steps);
      expect(statesOf(system, guideOf(system, shrunk)).slice(1)).toEqual(shrunk.steps.map(({ to }) => to));
    }),
    { seed: 20261227, numRuns: seedCount(3, 20) },
  );
});

test("a walk to two leaders among five servers shrinks to two elections of five steps, without a fault", () => {
  const model = raft.instantiate(
    raft.resolve({ nodes: 5, maxElections: 8, restart: 2, bug: "vote-granted-twice" }),
  );
  const system = new ModelSystem(model, reusedMemory(model), {
    properties: ["ElectionSafety"],
    deadlock: true,
    known: [],
  });
  const paths = Array.from({ length: 100 }, (_, number) => walkOf(system, number));
  const long = paths.find(({ failure, steps }) => failure === "ElectionSafety" && steps.length > 20)!;
  const { steps } = new Shrinker(system, new Random(1, 0), () => false).shrunk(long);
  expect(steps.map(({ isFault }) => isFault)).toEqual(Array(10).fill(false));
});

test("a sampled search builds its trace although a skipped state has a shortcut to a much later level", () => {
  const model = modelOf((m) => {
    const at = m.cell("at", 0);
    m.action("Aside", {}, (s) => s.get(at) === 0 && s.set(at, -1));
    m.action("Shortcut", {}, (s) => s.get(at) === -1 && s.set(at, 5));
    m.action("Next", {}, (s) => s.get(at) >= 0 && s.update(at, (n) => n + 1));
    m.invariant("Short", (s) => s.get(at) < 6);
  });
  const lengths = Array.from({ length: 30 }, (_, seed) =>
    explore(model, { task: { name: "sample", width: 1, seed } }).violations.map(
      ({ trace }) => trace.length - 1,
    ),
  );
  expect(new Set(lengths.flat())).toEqual(new Set([3, 6]));
});

test("varied models keep to ranges and assumptions, and change neither a fault at 0 nor another parameter", () => {
  const spec = defineSpec({
    name: "varied",
    parameters: {
      nodes: integer({ default: 3, max: 5, meaning: "" }),
      writes: integer({ default: 2, max: 6, meaning: "" }),
      size: integer({ default: 2, meaning: "" }),
      drops: faultBudget({ default: 1, meaning: "" }),
      stalls: faultBudget({ default: 0, meaning: "" }),
    },
    assumptions: [{ holds: (p) => p.nodes % 2 === 1, meaning: "nodes is odd" }],
    model(m, p) {
      const budgets = [m.budget("w", p.writes), m.faultBudget("d", p.drops), m.faultBudget("s", p.stalls)];
      m.action("Spend", {}, (s) => budgets.map((budget) => s.spend(budget)));
    },
  });
  const parameters = spec.resolve({});
  const space = new VariedModels(spec as never, { parameters, model: spec.instantiate(parameters) }, null);
  expect(space.generous().map((sized) => sized.parameters)).toEqual(
    [3, 5].map((nodes) => ({ nodes, writes: 6, size: 2, drops: 2, stalls: 0 })),
  );
});

test("any text is either refused as a key, or is printed as itself and leads to states of the model", async () => {
  const model = modelOf((m) => {
    const at = m.cell("at", 0);
    m.action("Next", {}, (s) => s.update(at, (n) => n + 1));
  });
  const system = systemOf(model);
  const rest = fc.string({ unit: fc.constantFrom(..."0001z..-,w") });
  await fc.assert(
    fc.property(fc.constantFrom(..."wksxnm"), rest, (first, text) => {
      const keys = parseKeys(` ${first}${text.toUpperCase()}\r\n`);
      fc.pre(keys !== null);
      expect(keysText(keys!)).toBe(first + text);
      for (const key of keys!)
        if ("guide" in key)
          expect(statesOf(system, key.guide).length).toBeLessThanOrEqual(key.guide.split(".").length);
    }),
    { seed: 1 },
  );
});
