import { expect, test } from "vitest";
import { isLarge, statesAtForecast, TOO_MANY_STATES } from "../../../src/check/sizes/forecast.ts";
import { PROFILES } from "../../report/progress/profiles.ts";

const sum = (widths: readonly number[]) => widths.reduce((total, width) => total + width, 0);

const after = (levels: readonly number[]) => ({ levels, distinct: sum(levels) });

const TRIPLING = Array.from({ length: 18 }, (_, depth) => 3 ** depth);

test.each(Object.entries(PROFILES))(
  "the search of %s never gives way if it has a third of the limit",
  (_, recorded) => {
    const levels = recorded.map((width) => (width * TOO_MANY_STATES) / 3 / sum(recorded));
    // The first levels of a small model say nothing about those of a large one.
    const first = recorded.findIndex((_, depth) => sum(recorded.slice(0, depth + 1)) > 300);
    expect(statesAtForecast(levels.slice(Math.max(0, first - 6)), TOO_MANY_STATES)).toBeNull();
  },
);

test("a search whose levels keep tripling gives way at one level, however late its progress arrives", () => {
  const counts = [11, 12, 15, 18].map((count) => statesAtForecast(TRIPLING.slice(0, count), TOO_MANY_STATES));
  expect(counts).toEqual([null, ...Array(3).fill(sum(TRIPLING.slice(0, 12)))]);
});

test("the paper's Raft gives way within its first 200,000 states, and the paper's Zab, which ends, does not", () => {
  const raft = [1, 1, 3, 9, 33, 116, 413, 1381, 4416, 13255, 37644, 101831];
  const zab = [113, 189, 319, 528, 881, 1514, 2544, 3920, 5887, 8803, 12759, 18421, 26700, 38163, 52375];
  expect([raft, zab].map((levels) => statesAtForecast(levels, TOO_MANY_STATES))).toEqual([sum(raft), null]);
});

test("a search stays large when its levels shrink again", () => {
  const rising = TRIPLING.slice(0, 12);
  const all = [rising.slice(0, -1), rising, [...rising, 5, 1]];
  expect(all.map((levels) => isLarge(after(levels)))).toEqual([false, true, true]);
});

test("a search of sets is large by their number", () => {
  expect([900, 40_000].map((distinct) => isLarge({ levels: [], distinct, countsSets: true }))).toEqual([
    false,
    true,
  ]);
});
