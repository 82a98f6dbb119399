/** `--minimal-faults`: the smallest combinations of faults that break a property, and no other. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import {
  combinationsOf,
  type FaultCounts,
  minimalFaults,
} from "../../../src/check/minimal-faults/minimal-faults.ts";
import type { CheckReport } from "../../../src/report/formats/json.ts";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const isWithin = (few: FaultCounts, many: FaultCounts): boolean =>
  Object.entries(few).every(([name, count]) => count <= many[name]!);

test("finds all minimal combinations that violate each property, and checks nothing twice", async () => {
  const budgets = fc.record({
    loss: fc.nat({ max: 2 }),
    restart: fc.nat({ max: 2 }),
    crash: fc.nat({ max: 1 }),
  });
  await fc.assert(
    fc.asyncProperty(
      budgets,
      fc.array(fc.array(budgets, { maxLength: 3 }), { minLength: 1, maxLength: 3 }),
      async (limits, causes) => {
        // A property breaks wherever one of its causes is within the budgets.
        const breaks = (at: number, given: FaultCounts): boolean =>
          causes[at]!.some((cause) => isWithin(cause, given));
        const names = causes.map((_, at) => `P${at}`);
        const check = async (given: FaultCounts, checked: readonly string[]): Promise<CheckReport> => {
          const broken = checked.filter((name) => breaks(names.indexOf(name), given));
          return {
            properties: checked.map((name) => ({
              name,
              kind: "invariant",
              verdict: broken.includes(name) ? "violated" : "holds",
            })),
            violations: broken.map((property) => ({ property, steps: 1 })),
            stopped: null,
          } as unknown as CheckReport;
        };
        const propertiesOf = () => names.map((name) => ({ name, kind: "invariant" as const }));
        const found = await minimalFaults(limits, { propertiesOf, check });
        for (const [at, name] of names.entries()) {
          const all = combinationsOf(limits).filter((given) => breaks(at, given));
          const least = all.filter((one) => !all.some((other) => other !== one && isWithin(other, one)));
          expect(found.breaking.get(name)!.map(({ faults }) => faults)).toEqual(least);
        }
        expect(found.checked).toBeLessThanOrEqual(combinationsOf(limits).length);
        expect(found.undecided).toBeNull();
      },
    ),
  );
});

test("finds the minimal faults of a seeded bug of Raft", { tags: "costly" }, () => {
  const bug = ["--set", "bug=vote-not-persisted", "--set", "requests=0", "--property", "ElectionSafety"];
  const { code, stdout } = dscheck([
    "specs/raft.ts",
    ...bug,
    "--faults",
    "loss=1,restart=1",
    "--minimal-faults",
  ]);
  expect(code).toBe(1);
  expect(stdout).toContain("Checked 3 combinations of faults, smallest first, up to loss=1 restart=1");
  expect(stdout).toContain("  ElectionSafety  restart=1, after 7 steps\n");
  expect(stdout).toMatch(/\nnpx dscheck specs\/raft\.ts .* --faults restart=1 --property ElectionSafety\n$/);
});

test("a deadlock is reported if no property is declared", { tags: "costly" }, () => {
  const spec = "test/fixtures/faults/minimal-faults.ts";
  const { code, stdout } = dscheck([spec, "--faults", "loss=1", "--minimal-faults"]);
  expect(code).toBe(1);
  expect(stdout).toContain("  deadlock  loss=1, after 2 steps\n");
  expect(stdout).toContain(`\nnpx dscheck ${spec} --faults loss=1`);
  const other = dscheck([spec, "--faults", "duplication=1", "--minimal-faults"]);
  expect(other).toMatchObject({ code: 0 });
  expect(other.stdout).toContain("No deadlock with any combination.");
});

test("--only guarantees claims nothing about deadlocks, like --property", () => {
  const guarantee = `m.invariant("AskedFirst", { i: nodes }, (s, { i }) => s.get(asked) || !s.get(served, i));
    m.guarantees(["AskedFirst"]);`;
  const text = readFileSync(join(ROOT, "test/fixtures/faults/minimal-faults.ts"), "utf8");
  const spec = scratch.write("guarantee.ts", text.replace("m.final(", `${guarantee} $&`));
  const claims = (...selection: string[]): boolean[] => {
    const { stdout } = dscheck([spec, "--faults", "duplication=1", "--minimal-faults", ...selection]);
    return [stdout.includes("AskedFirst"), stdout.includes("No deadlock")];
  };
  expect(claims()).toEqual([true, true]);
  expect(claims("--only", "guarantees")).toEqual([true, false]);
  expect(claims("--property", "AskedFirst")).toEqual([true, false]);
});

test("a combination without a verdict ends it with the code of the error", () => {
  const spec = "test/fixtures/faults/partition-without-sender.ts";
  const { code, stderr } = dscheck([spec, "--faults", "loss=1", "--minimal-faults"]);
  expect(code).toBe(78);
  expect(stderr).toContain("with loss=0: ");
});

test("a property that is declared with a fault only is checked with that fault", () => {
  const spec = "test/fixtures/faults/property-of-fault.ts";
  const { code, stdout } = dscheck([spec, "--faults", "restart=1", "--minimal-faults"]);
  expect(code).toBe(1);
  expect(stdout).toContain("  KeepsCount  restart=1, after 2 steps\n");
  expect(stdout).toContain("Not violated by any combination: NeverRestarted.");
});

test("needs faults", () => {
  expect(dscheck(["specs/raft.ts", "--minimal-faults"])).toMatchObject({ code: 151, stdout: "" });
});

test("the printed command turns off a fault that the spec has by default", () => {
  const { stdout } = dscheck([
    "specs/patterns/failover.ts",
    "--faults",
    "crash=0,partition=1",
    "--minimal-faults",
  ]);
  expect(stdout).toContain("--faults crash=0 --faults partition=1");
});

test("a fault that the spec has by default, and that is not varied, is named", () => {
  const { stdout } = dscheck([
    "specs/patterns/checkpoint.ts",
    "--faults",
    "pause=1",
    "--minimal-faults",
    "--property",
    "NonePaidTwice",
  ]);
  expect(stdout).toContain("Every combination also has restart=2");
  expect(stdout).toContain("NonePaidTwice  restart=2, after 5 steps");
});
