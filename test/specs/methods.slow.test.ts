/** The method and the exact size of each reduced search in specs/manifest/methods.ts. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { methodChecks } from "../../specs/manifest/methods.ts";
import { optionsOf } from "../../src/changes/gate/recorded-check.ts";
import { ROOT } from "../cli/binary.ts";
import { type CheckOptions, checkedWithoutShortcutTest } from "../support/check.ts";

/** In the order of the rows. The sets of the search by paths are its cases. */
const SEARCHES = [
  { method: "paths", sets: 8 },
  { method: "paths", sets: 16 },
  { method: "paths", sets: 40 },
  { method: "relaxed", sets: 225 },
  { method: "compact", sets: 355 },
  { method: "compact", sets: 1473 },
];

const rows = methodChecks.filter(({ reduce }) => reduce).map((row, at) => ({ row, ...SEARCHES[at] }));

test.for(rows)(
  "$row.spec ends by $method with $sets sets",
  { tags: "costly" },
  async ({ row, method, sets }) => {
    const report = await checkedWithoutShortcutTest(
      join(ROOT, "specs", row.spec),
      optionsOf(row) as CheckOptions,
    );
    expect(report.expected?.met).toBe(true);
    expect([report.attempts?.at(-1)?.method, report.reduce?.sets?.stored]).toEqual([method, sets]);
  },
);
