/** The engine's own messages, as a user of TLA+ gets them. */
import { expect, test } from "vitest";
import { withTlaAdvice } from "../../../src/check/load/tla-advice.ts";
import { messageOf } from "../../../src/spec/errors.ts";
import { explore } from "../../support/engine.ts";
import { modelOf, viewed } from "../temporal/cases.ts";

function refusalOf(init: string, next: string): string {
  const text = `CONSTANTS S, a\nVARIABLE x\nInit == ${init}\nNext == ${next}\nAlike == Permutations(S)`;
  try {
    explore(modelOf({ text, config: "INIT Init NEXT Next SYMMETRY Alike CONSTANTS a = a S = {a, b}" }));
    return "none";
  } catch (error) {
    return withTlaAdvice(messageOf(error));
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
  expect(growing).toMatch(/^still growing: h; .*CONSTRAINT.*--trust-view$/);
});
