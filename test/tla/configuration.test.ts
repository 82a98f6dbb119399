/** The forms in which a configuration can be given, and what is said about wrong ones. */
import { expect, test } from "vitest";
import { specOfTla } from "../../src/tla/spec.ts";
import { parseConfig } from "../../src/tla/syntax/config.ts";
import { counters } from "./models.ts";
import { errorOf, modelOf, resultOf } from "./support.ts";

const { raw } = String;

test("a value for a reserved word has a warning", () => {
  const { frontEnd } = modelOf(counters(raw`Next == Up /\ y' = x`, "CONSTANTS STATE = STATE ACTION = 3"));
  expect(frontEnd!.unused.map(({ message }) => message)).toEqual([
    "The value for ACTION has no effect: no module declares that name",
  ]);
});

test("a module with assumptions alone has no states", () => {
  const spec = specOfTla({
    modules: [{ file: "M.tla", text: "---- MODULE M ---- ASSUME {} # {{}} ====" }],
    config: { file: "M.cfg", text: "" },
  });
  expect(resultOf(spec.instantiate(spec.resolve({})))).toBe("0 generated, 0 distinct");
});

test.each([
  ["CONSTANT Q = 1..3", "1:15 expected a name or a keyword, found ..", "Q <- Name"],
  ["CONSTANT Q = {1..3}", "1:16 expected } for the { at 1:14, found ..", "Q <- Name"],
  ["CONSTANT Q = N + 1", "1:16 expected a name or a keyword, found +", "Q <- Name"],
  [
    "CONSTANT Q = <<1>>",
    "1:14 expected a number, a string, a model value or a set of these, found <<",
    "Q <- Name",
  ],
  ["CONSTANT Q = [a |-> 1]", "1:17 expected ], found |->", "Q <- Name"],
  ["CONSTANT Q <- {1}", "1:15 expected a name, found {", "Q <- Name"],
  ["CONSTANT Q <- Upto(3)", "1:19 expected a name or a keyword, found (", "Q <- Name"],
  ["CONSTRAINT x < 3", "1:14 expected a name or a keyword, found <", "CONSTRAINT Name"],
])("an expression is refused with a remedy: %s", (text, error, remedy) => {
  expect(errorOf(() => parseConfig({ file: "M.cfg", text }))).toBe(
    `${error}; a configuration cannot contain expressions, so define Name == ... in the module and write ${remedy}`,
  );
});

test("an operator symbol may be replaced after another constant", () => {
  const { constants } = parseConfig({ file: "M.cfg", text: raw`CONSTANT N = 1 + <- Plus \o <- Join` });
  expect(constants.map(({ name }) => name)).toEqual(["N", "+", raw`\o`]);
});
