/** `m.implementation`: a library's nodes in a search. The same protocol as an ordinary model is the oracle. */
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SPEC = "test/driver/fixtures/election.ts";
const check = (...words: string[]) => JSON.parse(dscheck([SPEC, ...words, "--format", "json"]).stdout);

test("a driver process and a driver function reach the states of the model, also with restarts", () => {
  const [model, ...real] = ["model", "process", "function"].map((as) =>
    check("--set", `as=${as}`, "--faults", "restart=1"),
  );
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
  ])("%s", (_, flaw, message) => {
    const { exitCode, error } = check("--set", `flaw=${flaw}`, "--faults", "restart=1");
    expect([exitCode, error.message]).toEqual([78, expect.stringMatching(message)]);
  });
});
