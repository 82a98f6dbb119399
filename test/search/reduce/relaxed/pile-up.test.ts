/** An exact search whose messages pile up gives way to the relaxed search, and returns if that has no verdict. */
import { expect, test } from "vitest";
import { MessagesPileUp } from "../../../../src/search/reduce/reduce-off.ts";
import { expectNoPileUp } from "../../../../src/search/reduce/rounds/relaxed/pile-up.ts";
import type { Rounds } from "../../../../src/search/reduce/rounds/rounds.ts";
import { afterRestart } from "../../../../src/search/restart/restart.ts";

function exactRounds(freeSender: string | null): Rounds {
  return { acts: { freeSender }, relaxation: null, renumbering: {} } as unknown as Rounds;
}

test("only a large search with copies from a free sender gives way", () => {
  expect(() => expectNoPileUp(exactRounds("Beat"), 2, 10_000)).toThrow(MessagesPileUp);
  expect(() => expectNoPileUp(exactRounds("Beat"), 16, 100)).toThrow(MessagesPileUp);
  expect(() => expectNoPileUp(exactRounds("Beat"), 2, 9_999)).not.toThrow();
  expect(() => expectNoPileUp(exactRounds("Beat"), 1, 10_000)).not.toThrow();
  expect(() => expectNoPileUp(exactRounds(null), 9, 10_000)).not.toThrow();
});

test("the second restart returns to the exact search", () => {
  const relaxed = afterRestart({}, { reason: "pile-up" });
  expect(relaxed).toEqual({ pileUp: "found", relaxed: "with-early-sends" });
  expect(afterRestart(relaxed, { reason: "pile-up" })).toEqual({ pileUp: "ignored" });
});
