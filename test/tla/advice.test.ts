/** The engine's own messages, as a user of TLA+ gets them. */
import { expect, test } from "vitest";
import { errorData } from "../../src/check/errors/error-data.ts";
import { failureOf } from "../../src/search/failure-of.ts";
import { explore } from "../support/engine.ts";
import { modelOf, viewed } from "./temporal/cases.ts";

function refusalOf(init: string, next: string): string {
  const text = `CONSTANTS S, a\nVARIABLE x\nInit == ${init}\nNext == ${next}\nAlike == Permutations(S)`;
  const model = modelOf({ text, config: "INIT Init NEXT Next SYMMETRY Alike CONSTANTS a = a S = {a, b}" });
  try {
    explore(model);
    return "none";
  } catch (error) {
    return failureOf(error, model).message;
  }
}

test.each([
  ["x \\in {}", "x' = x", /no state satisfies the initial predicate$/],
  ["x \\in S", "x' = CHOOSE s \\in S : TRUE", /not symmetric.*remove SYMMETRY/],
  ["x \\in S", "x # a /\\ x' = x", /not symmetric.*remove SYMMETRY/],
])("%s with %s is refused in the terms of TLA+", (init, next, advice) => {
  expect(refusalOf(init, next)).toMatch(advice);
});

test("a search without end names the variable that grows, and the view that would end it", () => {
  const { growing } = explore(modelOf(viewed("h >= 0 /\\ h' = h + 1")), { depthMax: 40 });
  expect(growing).toMatch(/^still growing: h\. .*CONSTRAINT.*--trust-view$/);
});

test.each([
  ["1 = 2", 10],
  ["Head(<<>>) = 1", 10],
  ['Assert(FALSE, "too few")', 10],
  ["LET RECURSIVE On(_) On(n) == On(n) + 1 IN On(0) = 0", 75],
  ["\\A S \\in SUBSET (1..40) : S # {0}", 150],
])("ASSUME %s ends with %i and its line", async (assumed, code) => {
  const loading = async () => modelOf({ text: `ASSUME ${assumed}`, config: "" });
  expect(await loading().catch(errorData)).toMatchObject({ code, place: { line: 3 } });
});
