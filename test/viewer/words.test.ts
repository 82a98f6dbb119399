/** The words of a page for the size of its model, for the other enabled steps, and for its verdict. */
import { expect, test } from "vitest";
import { withoutRepetition } from "../../src/report/outcome.ts";
import { otherSteps, sizeText } from "../../src/viewer/app/words.ts";
import { step } from "../report/results.ts";

test.each([
  [{}, [], ""],
  [{ restart: 1 }, [], "restart=1"],
  [{ requests: 2 }, ["requests"], "the default parameters"],
  [
    { nodes: 3, requests: 2, restart: 1 },
    ["nodes", "requests"],
    "nodes=3, restart=1, otherwise the defaults",
  ],
])("the size %j, with %j at their defaults, is %j", (parameters, atDefault, text) => {
  expect(sizeText({ parameters, atDefault })).toBe(text);
});

test("the other enabled steps include the other outcomes of the step that was taken", () => {
  const from = step(0, null, {}, { enabled: ["Toss", "Wait"] });
  const toss = step(1, "Toss", {}, { choice: { of: 2, arguments: null, place: 2 } });
  expect(otherSteps(from, toss)).toEqual(["Toss, with 1 other outcome", "Wait"]);
  expect(otherSteps(from, step(1, "Wait", {}))).toEqual(["Toss"]);
  expect(otherSteps(from, undefined)).toEqual(["Toss", "Wait"]);
});

test("the row of the verdict starts with the verdict, or is omitted if it only repeats the title", () => {
  const verdict = { label: "Verdict", text: ["HOLDS.", "This rests on the assumptions above."] };
  expect(withoutRepetition([verdict], "HOLDS.")).toEqual([verdict]);
  expect(withoutRepetition([{ label: "Verdict", text: ["HOLDS."] }], "HOLDS.")).toEqual([]);
});
