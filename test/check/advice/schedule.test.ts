import { expect, test } from "vitest";
import { growthLeft, mayEnd } from "../../../src/check/advice/forecast.ts";
import { type Done, nextTask, type Task } from "../../../src/check/advice/schedule.ts";
import type { Progress } from "../../../src/search/result.ts";
import { PROFILES } from "../../report/progress/profiles.ts";

const MEMORY = 8 * 2 ** 30;
const NOTHING: Done = { seconds: 0, finderSeconds: null, topics: [] };

const sum = (widths: readonly number[]) => widths.reduce((total, width) => total + width, 0);

/** The progress at the end of the last level. */
function after(levels: readonly number[], statesPerSecond = 100_000): Progress {
  const distinct = sum(levels);
  const counts = { distinct, generated: distinct, queued: levels.at(-1)!, depth: levels.length - 1 };
  return { ...counts, levels, seconds: distinct / statesPerSecond, memoryBytes: 0, growing: "" };
}

const ofSets = (distinct: number, queued: number, seconds: number): Progress => ({
  ...after([1]),
  countsSets: true,
  distinct,
  queued,
  seconds,
});

const TRIPLING = Array.from({ length: 18 }, (_, depth) => 3 ** depth);

/** Returns the tasks of a search with these reports of progress, and the time that they take. */
function tasksOf(reports: readonly Progress[]): { tasks: Task[]; seconds: number } {
  let done = NOTHING;
  const tasks: Task[] = [];
  for (const progress of reports) {
    const task = nextTask(progress, done, MEMORY);
    if (task === null) continue;
    tasks.push(task);
    done =
      "topic" in task
        ? {
            ...done,
            seconds: done.seconds + (task.topic === "waiting" ? 1 : 20),
            topics: [...done.topics, task.topic],
          }
        : { ...done, ...task, seconds: done.seconds + task.finderSeconds };
  }
  return { tasks, seconds: done.seconds };
}

test.each(Object.entries(PROFILES))("the trials take at most a tenth of the time of %s", (_, recorded) => {
  for (const seconds of [20, 100, 1000]) {
    const levels = recorded.map((width) => (width * seconds * 200_000) / sum(recorded));
    // The first levels of a small model say nothing about those of a large one.
    const ends = [...levels.keys()].filter((depth) => sum(recorded.slice(0, depth + 1)) > 300);
    const reports = ends.map((depth) => after(levels.slice(0, depth + 1), 200_000));
    expect(tasksOf(reports).seconds).toBeLessThanOrEqual(seconds / 10);
    expect(reports.every((progress) => mayEnd(progress, MEMORY))).toBe(true);
  }
});

test("a search whose levels keep tripling gets a smaller model only when it cannot end", () => {
  const [early, late] = [15, 18].map((count) => after(TRIPLING.slice(0, count)));
  expect([mayEnd(early, MEMORY), mayEnd(late, MEMORY)]).toEqual([true, false]);
  expect(tasksOf([early, early, early, early, late]).tasks).toEqual([
    { finderSeconds: 10 },
    { topic: "keepingBounds" },
    { topic: "waiting" },
    { topic: "lowering" },
  ]);
});

test("a small search tries nothing, however fast it grows", () => {
  expect(nextTask(after(TRIPLING.slice(0, 10)), NOTHING, MEMORY)).toBeNull();
});

test("a search of sets may always end, and only its queue counts as work to come", () => {
  const progress = ofSets(40_000, 30_000, 60);
  expect([mayEnd(progress, MEMORY), growthLeft(progress)]).toEqual([true, 4]);
});

test("a long search repeats the bug finder, each time for twice as long", () => {
  const reports = Array.from({ length: 110 }, (_, at) => ofSets(40_000, 1, 20 * at));
  const times = tasksOf(reports).tasks.flatMap((task) =>
    "topic" in task ? [] : Math.round(task.finderSeconds),
  );
  expect(times).toEqual([4, 7, 14, 29, 58]);
});
