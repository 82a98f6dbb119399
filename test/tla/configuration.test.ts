/** The forms in which a configuration can be given, and what is said about wrong ones. */
import { expect, test } from "vitest";
import { specOfTla } from "../../src/tla/spec.ts";
import { counters } from "./models.ts";
import { modelOf, resultOf } from "./support.ts";

const { raw } = String;

test("a value for a reserved word has a warning", () => {
  const { dialect } = modelOf(counters(raw`Next == Up /\ y' = x`, "CONSTANTS STATE = STATE ACTION = 3"));
  expect(dialect!.unused.map(({ message }) => message)).toEqual([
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

test("an initial predicate that nothing satisfies is refused", () => {
  const model = modelOf({ text: raw`VARIABLE x Init == x \in {} Next == x' = x` });
  expect(() => resultOf(model)).toThrow("the spec has no initial state; check the initial predicate");
});
