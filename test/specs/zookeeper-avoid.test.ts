/** The parameter `avoid` of specs/zookeeper-library.ts. The tests with real servers are in test/systems. */
import { List } from "immutable";
import { expect, test } from "vitest";
import { FINDINGS, findingsIn, mayBeKilled } from "../../specs/zookeeper/library/avoid.ts";
import type { View } from "../../specs/zookeeper/library/view.ts";

test("spaces and empty items are ignored, and an unknown name is kept for its refusal", () => {
  expect(findingsIn("first-entry, dirty-snapshot,refuses-to-start")).toEqual(FINDINGS);
  expect(findingsIn("dirty-snapshot,other,")).toEqual(["dirty-snapshot", "other"]);
});

test.each([
  ["refuses-to-start", false],
  ["first-entry", true],
])("with avoid=%s, a server that is ahead of its epoch may be killed: %s", (avoid, expected) => {
  const server = { snapshot: 0, log: List([201]), currentEpoch: 1 } as View;
  expect(mayBeKilled(findingsIn(avoid), server)).toBe(expected);
});
