import { expect, test } from "vitest";
import { growthLeft, isLarge, mayEnd } from "../../../src/check/sizes/forecast.ts";
import { PROFILES } from "../../report/progress/profiles.ts";

const MEMORY = 8 * 2 ** 30;

const sum = (widths: readonly number[]) => widths.reduce((total, width) => total + width, 0);

/** The progress at the end of the last level. */
function after(levels: readonly number[], statesPerSecond = 100_000) {
  const distinct = sum(levels);
  const counts = { distinct, generated: distinct, queued: levels.at(-1)!, depth: levels.length - 1 };
  return { ...counts, levels, seconds: distinct / statesPerSecond, memoryBytes: 0, growing: "" };
}

const TRIPLING = Array.from({ length: 18 }, (_, depth) => 3 ** depth);

test.each(Object.entries(PROFILES))(
  "the search of %s is never given up within its own time",
  (_, recorded) => {
    for (const seconds of [20, 100, 1000]) {
      const levels = recorded.map((width) => (width * seconds * 200_000) / sum(recorded));
      // The first levels of a small model say nothing about those of a large one.
      const ends = [...levels.keys()].filter((depth) => sum(recorded.slice(0, depth + 1)) > 300);
      const reports = ends.map((depth) => after(levels.slice(0, depth + 1), 200_000));
      expect(reports.every((progress) => mayEnd(progress, seconds, MEMORY))).toBe(true);
    }
  },
);

test("a search whose levels keep tripling is given up for lack of time or memory", () => {
  const [early, late] = [15, 18].map((count) => after(TRIPLING.slice(0, count)));
  expect([mayEnd(early, 3600, MEMORY), mayEnd(early, 60, MEMORY)]).toEqual([true, false]);
  expect(mayEnd(late, Infinity, MEMORY)).toBe(false);
});

test("a search is large only after some work, and a time limit makes it so sooner", () => {
  const [small, large] = [12, 15].map((count) => after(TRIPLING.slice(0, count)));
  expect([isLarge(small, null), isLarge(small, 8), isLarge(large, null)]).toEqual([false, true, true]);
});

test("in a search of sets, only the queue counts as work to come", () => {
  expect(growthLeft({ ...after([1]), countsSets: true, distinct: 40_000, queued: 30_000 })).toBe(4);
});
