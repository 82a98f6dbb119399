import { expect, test } from "vitest";
import { type Full, STOP } from "../../src/engine/stop.ts";
import { stoppedAt } from "../../src/search/stopped.ts";
import { DEFAULTS } from "../support/engine.ts";

const GIB = 2 ** 30;
const states = { generated: 9000, distinct: 5000, queued: 70, boundTerminal: 0, depth: 1234 };
const where = "5,000 distinct states, depth 1,234, 70 queued; no verdict";

test.each<[Full, number, string]>([
  ["states", 8 * GIB, "Raise --max-memory or lower the bounds"],
  ["values", 8 * GIB, "Raise --max-memory or lower the bounds"],
  ["states", 64 * GIB, "Lower the bounds"],
  ["values of one variable", 8 * GIB, "Lower the bounds"],
  ["levels", 8 * GIB, "Lower the bounds"],
])("a lack of room for %s, with %d bytes, is reported with its remedy", (full, memoryBytesMax, advice) => {
  const options = { ...DEFAULTS, memoryBytesMax };
  expect(
    stoppedAt(
      { stop: STOP.capacity, full, growing: "", unended: null, ordersTried: 0, undecided: [] },
      options,
      states,
    ),
  ).toEqual({
    by: "capacity",
    message: `stopped because there is no room for more ${full}: ${where}. ${advice}`,
    growing: "",
  });
});

test("the names of growing variables replace the advice to raise a limit", () => {
  const told = {
    stop: STOP.depth,
    full: "states" as const,
    growing: "still growing: clock",
    unended: null,
    ordersTried: 0,
    undecided: [],
  };
  expect(stoppedAt(told, { ...DEFAULTS, depthMax: 1234 }, states)!.message).toBe(
    `stopped at --max-depth 1234: ${where}. still growing: clock`,
  );
});

test("renamings that take most of the time are reported, with the remedy", () => {
  const told = {
    stop: STOP.seconds,
    full: "states" as const,
    growing: "",
    unended: null,
    ordersTried: 100,
    undecided: [],
  };
  expect(stoppedAt(told, { ...DEFAULTS, secondsMax: 2 }, states)!.message).toContain("try --no-symmetry");
});

test("a function that did not return takes precedence over other reasons for a stop", () => {
  const told = {
    stop: STOP.seconds,
    full: "states" as const,
    growing: "still growing: clock",
    unended: "model()",
    ordersTried: 0,
    undecided: [],
  };
  expect(stoppedAt(told, { ...DEFAULTS, secondsMax: 2 }, states)).toMatchObject({
    message: `stopped at --max-seconds 2: ${where}, because model() did not return`,
    unended: "model()",
  });
});
