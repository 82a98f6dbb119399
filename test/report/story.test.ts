/** The sentences that explain the cause of a failure. */
import { describe, expect, test } from "vitest";
import type { Cause, Itf } from "../../src/engine/step/trace.ts";
import { storyOf } from "../../src/report/story.ts";
import { step, violation } from "./results.ts";

const trace = [
  step(0, null, { crashes: 1 }),
  step(1, "Take(n1)", { crashes: 1 }),
  { ...step(2, "Crash(n1)", { crashes: 0 }), fault: true },
  step(3, "Take(n2)", { crashes: 0 }),
];
const cause = (changes: Partial<Cause>): Cause => ({
  step: 1,
  what: "holder",
  before: null,
  after: "n1",
  by: null,
  missing: null,
  rank: 1,
  ...changes,
});
const told = (causes?: readonly Cause[]): string =>
  storyOf(violation({ trace, ...(causes === undefined ? {} : { causes }) }), { budgets: ["crashes"] }).join(
    " ",
  );

test("there are no sentences if the causes are unknown", () => {
  expect([told(), told([])]).toEqual(["", ""]);
});

describe("a sentence names the part of a value that changed", () => {
  test.each<[string, Itf, Itf, string, string?]>([
    ["an item of a list", [{ term: 1 }], [{ term: 1 }, { term: 2 }], "set x[1] to {term: 2}"],
    ["a new member", { "#set": [] }, { "#set": ["n2"] }, "added n2 to x"],
    ["a lost member", { "#set": ["n1"] }, { "#set": [] }, "removed n1 from x", "x"],
    ["a replaced member", { "#set": ["n1"] }, { "#set": ["n2"] }, "changed x", "x"],
    ["a field", { a: 1, b: 2 }, { a: 1, b: 3 }, "set x.b to 3"],
    ["what is gone", ["n1", "n2"], ["n1"], "removed x[1]", "x"],
    ["several parts", [1, 2], [3, 4], "set x to [3, 4]"],
  ])("%s", (_, before, after, text, read = "that value") => {
    expect(told([cause({ what: "x", before, after })])).toBe(
      `Step 1, Take(n1), ${text}. ElectionSafety read ${read}.`,
    );
  });
});

test("an indirect cause names the later step and the effect that depended on it", () => {
  const released = cause({ step: 2, before: "n1", after: null, by: 3, rank: 2 });
  const again = cause({ step: 3, after: "n2" });
  expect(told([again, released])).toBe(
    "Step 3, Take(n2), set holder to n2. ElectionSafety read that value. " +
      "Step 3 was enabled only because step 2, Crash(n1), set holder to null.",
  );
  const message = { network: "net", from: "n2", to: "n1", message: { from: "n2", to: "n1", type: "Vote" } };
  expect(told([again, { ...released, missing: { message } }])).toContain(
    "Step 3 sent Vote to n1 only because",
  );
  expect(told([again, { ...released, missing: { what: "y", value: 3 } }])).toContain(
    "Step 3 set y to 3 only because",
  );
});

test("a delivery names the step that sent its message", () => {
  const message = { network: "net", from: "n1", to: "n2", message: { type: "Vote" } };
  expect(told([cause({ step: 3, after: "n2" }), cause({ by: 3, rank: 2, message })])).toMatch(
    / Step 3 received the Vote from step 1, Take\(n1\)\.$/,
  );
});

test("a cause without a rank is left out", () => {
  const { rank: _, ...minor } = cause({ step: 2, by: 3 });
  expect(told([cause({ step: 3, after: "n2" }), minor])).toBe(
    "Step 3, Take(n2), set holder to n2. ElectionSafety read that value.",
  );
});

test("a step of a TLA+ spec is named with the alternative that it took", () => {
  const innerAction = { text: "Take(n1)", location: { file: "M.tla", line: 1, column: 1 } };
  const wrapped = [trace[0], { ...step(1, "Next", { crashes: 1 }), innerAction }];
  const [sentence] = storyOf(violation({ trace: wrapped, causes: [cause({})] }), {});
  expect(sentence).toBe("Step 1, Next > Take(n1), set holder to n1.");
});
