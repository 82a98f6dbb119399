/** The advice after a search has stopped at a limit. */
import { expect, test } from "vitest";
import { outlookOf } from "../../../src/check/advice/outlook.ts";
import type { SearchResult } from "../../../src/search/result.ts";

function outlook(levels: number[], queued: number) {
  const states = { distinct: levels.reduce((sum, width) => sum + width), queued };
  return outlookOf({ longer: "longer", simulate: "simulate" }, { levels, states } as unknown as SearchResult);
}

test("a partly filled level does not count as shrinking", () => {
  expect(outlook([1, 10, 100, 5], 104)).toEqual({
    topic: "outlook",
    reason: expect.stringContaining("still grow (10, then 100 states)"),
    commands: ["simulate", "longer"],
  });
});

test("a search that is nearly done only needs more time", () => {
  expect(outlook([1, 100, 1000, 800, 500, 200], 200)).toEqual({
    topic: "outlook",
    reason: expect.stringContaining("nearly done"),
    commands: ["longer"],
  });
});
