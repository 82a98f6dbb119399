/** The variants of dq-323, zk-2247 and zk-4203 fail for the reported reason, and not through their own modelling. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { dscheck, ROOT } from "../cli/binary.ts";
import { checkedWithoutShortcutTest } from "../support/check.ts";

const DQ_323 = "dqlite-roles.ts";
const ZK_2247 = "zab/reports/zk-2247.ts";
const ZK_4203 = "zab/reports/zk-4203.ts";

const pathOf = (spec: string): string => join(ROOT, "specs", spec);

test.for([
  [ZK_2247, "writeError"],
  [ZK_4203, "acceptError"],
])("%s holds without its repair if %s is 0", { tags: "costly" }, async ([spec, fault]) => {
  const { verdict } = await checkedWithoutShortcutTest(pathOf(spec), {
    set: { [fault]: 0, disconnect: 0 },
    strict: false,
  });
  expect(verdict).toBe("holds-within");
});

test("the fair timeouts of dq-323 do not hide a cluster that can elect no leader", { tags: "costly" }, () => {
  const { stdout } = dscheck([pathOf(DQ_323), "--set", "fixed=true", "--nodes", "2", "--workers", "1"]);
  expect(stdout).toMatch(/DemoteItself\(n1\)[\s\S]*Restart\(n1\)/);
  expect(stdout).toContain("VIOLATED: temporal property LeaderFound, because the system may stop");
});

test.for([
  [DQ_323, "--faults", "crash=1", "does not support the fault crash", 10],
  [ZK_2247, "--set", "requests=1", "set writes instead of requests", 151],
  [ZK_4203, "--set", "lateJoin=true", "set lateJoin=false and lazy=false", 151],
  [ZK_4203, "--set", "lazy=true", "set lateJoin=false and lazy=false", 151],
] as const)(
  "%s refuses %s %s, which would give a wrong verdict",
  ([spec, option, setting, message, exitCode]) => {
    const { code, stderr } = dscheck([pathOf(spec), option, setting]);
    expect(stderr).toContain(message);
    expect(code).toBe(exitCode);
  },
);
