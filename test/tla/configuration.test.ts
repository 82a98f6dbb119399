/** The forms in which a configuration can be given, and what is said about wrong ones. */
import { expect, test } from "vitest";
import { counters } from "./models.ts";
import { modelOf } from "./support.ts";

const { raw } = String;

test("a value for a reserved word has a warning", () => {
  const { dialect } = modelOf(counters(raw`Next == Up /\ y' = x`, "CONSTANTS STATE = STATE ACTION = 3"));
  expect(dialect!.unused.map(({ message }) => message)).toEqual([
    "The value for ACTION has no effect: no module declares that name",
  ]);
});
