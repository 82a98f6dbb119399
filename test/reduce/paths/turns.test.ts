/** When a search of sets gives way: the forecast of its size, and the share of the search by paths. */
import { expect, test } from "vitest";
import wide from "../../../bench/paths/wide.ts";
import { firstPlanOfPaths } from "../../../src/engine/objections/paths.ts";
import type { Branching } from "../../../src/reduce/paths/branching.ts";
import { Forecast } from "../../../src/reduce/paths/forecast.ts";
import { turnAfter } from "../../../src/reduce/paths/turns.ts";
import { reduced } from "../reduced.ts";

const FIRST = firstPlanOfPaths(false);

/** A growth of 3, which falls to 1 in ten doublings. */
const SIZE = { stored: 6000, expanded: 2000, level: 2 };
const BY_GROWTH = 6000 * 2 ** 9;

/** Returns a forecast whose sample has these levels, and the length of each sample that it has taken. */
function forecastOf(levels: Branching | null) {
  const lengths: number[] = [];
  const forecast = new Forecast((isEnough) => {
    const taken: number[] = [];
    while (levels !== null && !isEnough(taken)) taken.push(levels[taken.length]);
    lengths.push(taken.length);
    return levels && taken;
  });
  return { forecast, lengths };
}

const endless = (factor: number): Branching => new Array(100).fill(factor);

test("a search whose sets run out of steps ends there, however fast it has grown", () => {
  const { forecast, lengths } = forecastOf([6, 6, 6, 4, 0]);
  // Half of the results are new, so the 4,000 queued sets give 8,000 more.
  expect(forecast.finalSets(SIZE)).toBe(14_000);
  expect(forecast.finalSets({ stored: 12_000, expanded: 4000, level: 3 })).toBe(12_000);
  expect(lengths).toEqual([5]);
});

test("a deep search is forecast by its growth, and the sample goes no deeper than it must", () => {
  const { forecast, lengths } = forecastOf(endless(6));
  expect(forecast.finalSets(SIZE)).toBeCloseTo(BY_GROWTH);
  // 4,000 × (3 + 9 + ... + 729) is the first such sum above that estimate.
  expect(lengths).toEqual([SIZE.level + 1 + 6]);
});

test("the sample of a long, narrow search ends", () => {
  expect(forecastOf(endless(1)).forecast.finalSets(SIZE)).toBe(6000 + 50 * 4000);
});

test.for([
  { name: "has failed", levels: null },
  { name: "is shallower than the search", levels: [6, 0] },
])("a sample that $name leaves the forecast to the growth", ({ levels }) => {
  expect(forecastOf(levels).forecast.finalSets(SIZE)).toBeCloseTo(BY_GROWTH);
});

test("all turns and their repeated sets get a quarter of the expected work", () => {
  const first = turnAfter(FIRST, 5000, 2_000_000)!;
  expect(first).toEqual({ workMax: 79_000_000, lostWork: 21_000_000, setsMin: 40_000 });
  expect(turnAfter(first, 40_000, 2_000_000)).toBeNull();
  expect(turnAfter(first, 40_000, 4_000_000)).toEqual({
    workMax: 151_000_000,
    lostWork: 49_000_000,
    setsMin: 320_000,
  });
});

test("a turn must be worth the cost of giving way", () => {
  expect(turnAfter(FIRST, 5000, 800_000)).toBeNull();
});

test.for([
  { nodes: 2, values: 72 },
  { nodes: 4, values: 8 },
])("a wide, short search ends without a turn: %j", (parameters) => {
  const model = wide.instantiate(wide.resolve(parameters));
  const distinct = (parameters.values + 1) ** parameters.nodes;
  expect(reduced(model, { first: { paths: FIRST } })).toMatchObject({ distinct, violations: [] });
});
