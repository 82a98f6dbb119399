import { expect, test } from "vitest";
import { criticalPath, type Event } from "../../bench/workers/critical-path.js";
import { loggedCheck } from "../../bench/workers/logged-check.js";

const event = (kind: Event["kind"], thread: number, seconds: number, wall = 0) => ({
  kind,
  thread,
  seconds,
  wall,
});

test("the path takes the slowest worker of each round, and the measured time outside the search", () => {
  const events = [
    event("serial", 1, 1, 2),
    event("join", 2, 1),
    event("work", 1, 3),
    event("serial", 1, 1, 10),
    event("work", 1, 4),
    event("work", 2, 6),
    event("serial", 2, 1, 40),
  ];
  expect(criticalPath(events, 43)).toEqual({
    outside: 5,
    alone: 3,
    parallel: 6,
    serial: 2,
    total: 16,
    workers: [9, 8],
  });
});

test.runIf(process.platform === "linux")("the log sees the barriers of the built engine", async () => {
  const words = ["specs/classic/two-phase-commit.ts", "--nodes", "2", "--types", "off", "--workers", "1"];
  const { path } = await loggedCheck(process.cwd(), words, new AbortController().signal);
  expect(path).toMatchObject({ parallel: 0, workers: [expect.any(Number)] });
});
