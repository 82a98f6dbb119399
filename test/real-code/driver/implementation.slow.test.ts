/** `m.implementation`: a library's nodes in a search. The same protocol as an ordinary model is the oracle. */
import { describe, expect, test } from "vitest";
import { checked } from "../../support/check.ts";

const SPEC = "test/real-code/driver/fixtures/election.ts";
const check = (set: Record<string, string>) => checked(SPEC, { set, faults: { restart: 1 }, workers: 2 });

test("a driver process and a driver function reach the states of the model, also with restarts", {
  tags: "costly",
}, async () => {
  const model = await check({ as: "model" });
  const real = [await check({ as: "process" }), await check({ as: "function" })];
  expect(model.verdict).toBe("holds-within");
  expect(model.states.distinct).toBeGreaterThan(500);
  for (const one of real) expect([one.verdict, one.levels]).toEqual([model.verdict, model.levels]);
  expect(real[0].implementation).toEqual({ library: "voter 1.0", digestsAudited: true });
});

describe("a wrong driver is refused", () => {
  test.each([
    ["a field missing from the digest", "omits", /digest omits part of a node's state/],
    ["hidden randomness", "random", /not deterministic/],
    ["an answer sent too early", "early", /answered too early: the node changed after its answer to Ask/],
  ])("%s", async (_, flaw, message) => {
    const { exitCode, error } = await check({ flaw });
    expect([exitCode, error?.message]).toEqual([78, expect.stringMatching(message)]);
  });
});
