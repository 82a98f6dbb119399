/** An exact search whose messages pile up gives way to the relaxed search, and returns if that has no verdict. */
import { expect, test } from "vitest";
import { NOTHING_FOUND } from "../../../../src/engine/objections/objection.ts";
import { expectNoPileUp } from "../../../../src/reduce/rounds/relaxed/pile-up.ts";
import type { Rounds } from "../../../../src/reduce/rounds/rounds.ts";
import { nextPlan } from "../../../../src/search/plan/next-plan.ts";
import { firstPlan, type Plan } from "../../../../src/search/plan/plan.ts";

function exactRounds(freeSender: string | null): Rounds {
  return { acts: { freeSender }, relaxation: null, renumbering: {} } as unknown as Rounds;
}

test("only a large search with copies from a free sender gives way", () => {
  expect(() => expectNoPileUp(exactRounds("Beat"), 2, 10_000)).toThrow("ever more copies");
  expect(() => expectNoPileUp(exactRounds("Beat"), 16, 100)).toThrow("ever more copies");
  expect(() => expectNoPileUp(exactRounds("Beat"), 2, 9_999)).not.toThrow();
  expect(() => expectNoPileUp(exactRounds("Beat"), 1, 10_000)).not.toThrow();
  expect(() => expectNoPileUp(exactRounds(null), 9, 10_000)).not.toThrow();
});

test("a relaxed search without a verdict returns to the exact search", () => {
  const exact = {
    ...firstPlan({ method: "reduce", symmetry: true, skipsIdle: false }),
    method: "compact",
  } as const;
  const relaxed = nextPlan(exact, { reason: "pile-up", because: "" }) as Plan;
  expect(relaxed).toMatchObject({ method: "relaxed", pileUp: "found", sendsEarly: true });
  const finding = nextPlan(relaxed, { reason: "no-real-trace", because: "" }) as Plan;
  expect(nextPlan(finding, NOTHING_FOUND)).toMatchObject({
    method: "compact",
    pileUp: "tolerated",
  });
});
