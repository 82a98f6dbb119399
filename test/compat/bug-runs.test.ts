/** A script reads the runs of a published bug by their positions, in specs/bugs and in the JSON of `reproduce`. */
import { expect, test } from "vitest";
import bugs from "../../specs/bugs/index.ts";
import { mainRuns } from "../../src/cli/bugs/registry.ts";

test.for([
  { id: "dq-323", released: "dqlite-demotion.ts", count: 4, shown: "dqlite-roles.ts" },
  { id: "zk-2247", released: "zookeeper-disk-error.ts", count: 5, shown: "zab/reports/zk-2247.ts" },
  { id: "zk-4203", released: "zookeeper-startup.ts", count: 2, shown: "zab/reports/zk-4203.ts" },
])("$id keeps the runs of 0.9.0 first, and shows its whole protocol", ({ id, released, count, shown }) => {
  const { runs } = bugs.find((bug) => bug.id === id)!;
  expect(runs[0]!.spec).toBe(released);
  expect(runs.findIndex(({ spec }) => spec === shown)).toBe(count);
  expect(mainRuns(runs).map(({ spec }) => spec)).toEqual([shown, shown]);
});
