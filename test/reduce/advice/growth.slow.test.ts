/** Values that grow with the rounds, in a search for any number of rounds. */
import { List } from "immutable";
import { describe, expect, test } from "vitest";
import { EndlessGrowth, REFUSAL_BOXES } from "../../../src/reduce/advice/growth.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import {
  acting,
  checked,
  endless,
  holding,
  type More,
  type Server,
  winning,
} from "../rounds/renumbering/endless.ts";

const NO_LIMITS = { statesMax: null, secondsMax: null };
const PLACED = /server\.log may grow forever: action Grow at .*endless\.ts:\d+:\d+ .* with a budget/;

/** A node that has started a term changes its record once. */
function growing(change: (me: Server) => Server | false, ...more: More[]): Model {
  const grow = acting("Grow", (me) => me.scratch === 1 && change(me.set("scratch", 0)));
  return endless([grow, ...more], { writeCount: 0 });
}

const withTerms = (sizeMax: number) => (me: Server) =>
  me.log.size < sizeMax && me.set("log", me.log.push(me.term));
const withZeros = (sizeMax: number) => (me: Server) => me.log.size < sizeMax && me.set("log", me.log.push(0));

describe("a log that gets an entry with each term", () => {
  test("is refused with its place and a remedy", { tags: "costly" }, () => {
    expect(checked(growing(withTerms(Infinity)))).toMatch(PLACED);
  });

  test("does not hide a violation", { tags: "costly" }, () => {
    const model = growing(
      withTerms(Infinity),
      holding((me) => me.log.size < 8),
    );
    expect(checked(model)).toMatchObject({ violations: [{ property: "Safe" }] });
  });

  test.for([
    ["while the search is small", NO_LIMITS, REFUSAL_BOXES - 1, false],
    ["after a violation", NO_LIMITS, REFUSAL_BOXES, true],
    ["under a limit on states", { ...NO_LIMITS, statesMax: 1e6 }, REFUSAL_BOXES, false],
    ["under a limit on time", { ...NO_LIMITS, secondsMax: 60 }, REFUSAL_BOXES, false],
  ] as const)("is only named %s", ([, limits, boxCount, hasViolation]) => {
    const growth = new EndlessGrowth(growing(withTerms(Infinity)), limits);
    growth.expectEnd(boxCount, hasViolation);
    expect(growth.explain()).toEqual([expect.stringMatching(PLACED)]);
  });
});

test.for<[string, () => Model, string | null]>([
  ["a log of at most 14 terms", () => growing(withTerms(14)), null],
  ["a log of the last terms", () => growing((me) => me.set("log", me.log.push(me.term).takeLast(3))), null],
  ["a long log of one term", () => growing((me) => me.set("log", List(Array(40).fill(me.term)))), null],
  ["a history by round", () => endless([winning(() => true)]), null],
  ["a log without terms", () => growing(withZeros(1000)), "lets server.log grow"],
  ["a linked log", () => growing((me) => me.set("log", List([me.log]) as never)), "lets server.log grow"],
  ["a counter", () => growing((me) => me.set("data", me.data + 1)), "lets server.data grow"],
])("%s is not refused", ([, model, advice]) => {
  const growth = new EndlessGrowth(model(), NO_LIMITS);
  growth.expectEnd(REFUSAL_BOXES, false);
  expect(growth.explain()).toEqual(advice === null ? [] : [expect.stringContaining(advice)]);
});

test("a log with a large bound passes, although it grows in the walk", { tags: "costly" }, () => {
  const model = growing(
    withZeros(32),
    holding((me) => me.log.size <= 32),
  );
  expect(checked(model)).toMatchObject({
    properties: [{ name: "Safe", verdict: "holds" }],
    whySlow: "",
  });
  expect(checked(model, { statesMax: 1000 })).toMatchObject({
    whySlow: expect.stringContaining("lets server.log grow"),
  });
});
