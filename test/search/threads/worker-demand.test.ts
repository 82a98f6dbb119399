import { expect, test } from "vitest";
import { workersWanted } from "../../../src/search/threads/worker-demand.ts";
import type { TestOptions } from "../../support/engine.ts";
import { DEFAULTS } from "../../support/engine.ts";

const SMALL_RAFT = [1, 1, 3, 6, 11, 16, 31, 61, 106, 162, 223, 281, 342, 390, 396, 357];
const LARGE_RAFT = [1, 1, 3, 6, 13, 24, 41, 58, 89, 166, 336, 634, 1132, 2072, 3952, 7410];

/** Asks for the workers of 16 cores, at the start of the last level. */
function wanted(widths: number[], seconds: number, options: TestOptions = {}, workers = 1) {
  const depth = widths.length - 1;
  const expanded = widths.slice(0, depth).reduce((sum, width) => sum + width);
  const search = {
    depth,
    widthAt: (at: number) => widths[at],
    expanded,
    queued: widths[depth],
    seconds,
    workers,
  };
  return workersWanted(search, { ...DEFAULTS, workers: 16, others: "needed", ...options });
}

test.each(["needed", "large"] as const)("a small search keeps one worker at every level (%s)", (others) => {
  for (let levels = 2; levels <= SMALL_RAFT.length; levels++)
    expect(wanted(SMALL_RAFT.slice(0, levels), 0.2 * levels, { others })).toBe(1);
});

test("a large search gets a second worker before it has a thousand states", () => {
  expect(wanted(LARGE_RAFT.slice(0, 11), 2.3)).toBe(2);
});

test("a search of half a minute leaves most of 16 cores idle, unless the user asks for them", () => {
  expect(wanted(LARGE_RAFT, 4.6)).toBe(5);
  expect(wanted(LARGE_RAFT, 4.6, { others: "large" })).toBe(16);
});

test("a fast machine gets workers too", () => {
  expect(wanted(LARGE_RAFT, 0.5)).toBe(3);
});

test("the warm-up of workers does not ask for more workers", () => {
  expect(wanted(LARGE_RAFT, 4.6 + 4 * 4, {}, 5)).toBe(5);
});

test("a long search gets all cores if its levels are wide, and one if they are narrow", () => {
  expect(wanted(new Array(5000).fill(10_000), 100)).toBe(16);
  expect(wanted(new Array(5000).fill(3), 100)).toBe(1);
});

test.each([{ depthMax: 16 }, { statesMax: 20_000 }])("the forecast ends at the limit %j", (limit) => {
  expect(wanted(LARGE_RAFT, 4.6, limit)).toBe(1);
});
