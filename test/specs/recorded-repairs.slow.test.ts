/** Each recorded repair is checked in a model in which its bug fails. `dscheck suite` repeats the recorded runs themselves. */
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import bugs from "../../specs/bugs/index.ts";
import { bugOf, withBoundsOf } from "../../src/cli/bugs/recorded-repair.ts";
import type { PublishedBug } from "../../src/cli/bugs/registry.ts";
import { checked } from "../support/check.ts";

const pairs = (bugs as readonly PublishedBug[]).flatMap(({ id, runs }) =>
  runs
    .filter(({ shows, isMainRepair }) => isMainRepair || shows.startsWith("repaired"))
    .map((repair) => ({ id, repair, bug: bugOf(repair, runs)! })),
);

test("each repair checks the property that its bug violates", () => {
  const blind = pairs.filter(({ bug, repair }) =>
    bug.expect === "deadlock"
      ? repair.deadlock === false
      : repair.properties?.includes(bug.expect.split(":")[1]) === false,
  );
  expect(pairs.length).toBeGreaterThan(80);
  expect(blind.map(({ id }) => id)).toEqual([]);
});

test.each(pairs.filter(({ bug, repair }) => !isDeepStrictEqual(withBoundsOf(repair, bug), bug.parameters)))(
  "$id also fails with the other bounds of its repair",
  { tags: "costly", timeout: 600_000 },
  async ({ bug, repair }) => {
    const report = await checked(`specs/${bug.spec}`, {
      set: withBoundsOf(repair, bug),
      ...(bug.properties && { properties: bug.properties }),
    });
    // With more faults, another property may fail first.
    expect(report.verdict).toBe("violated");
    if (repair.properties) expect(repair.properties).toContain(report.violations[0].property);
  },
);
