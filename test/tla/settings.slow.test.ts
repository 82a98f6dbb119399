/** Specs that depend on the options or the environment of a run. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { dscheck, type Ran, Scratch } from "../cli/binary.ts";
import { type CheckOptions, type CheckReport, checked } from "../support/check.ts";
import { CI_CONFIG, counters, filesOf, type TlaCase } from "./models.ts";

const { raw } = String;
const scratch = new Scratch();
afterAll(() => scratch.remove());

function write(one: TlaCase): void {
  for (const [name, text] of Object.entries(filesOf(one))) scratch.write(name, text);
}

function run(one: TlaCase, words: string[]): Ran {
  write(one);
  return dscheck(["M.tla", "--workers", "1", ...words], scratch.directory);
}

function reportOf(one: TlaCase, options: CheckOptions = {}): Promise<CheckReport> {
  write(one);
  return checked(join(scratch.directory, "M.tla"), options);
}

const refused = (pattern: RegExp) => ({ code: 150, stderr: expect.stringMatching(pattern) });

test("a SYMMETRY of rotations is not applied, and cannot be trusted", async () => {
  const ring = counters(
    raw`CONSTANTS a, b, c Turns == {a :> b @@ b :> c @@ c :> a} Next == x' \in {a, b, c} /\ y' = y`,
    "CONSTANTS a = a b = b c = c SYMMETRY Turns",
  );
  const report = await reportOf(ring);
  expect(report).toMatchObject({ states: { distinct: 4 }, symmetry: [] });
  expect(report.notes![0].message).toMatch(
    /^SYMMETRY is not applied, because the symmetry set contains only some of the permutations/,
  );
  expect(run(ring, ["--trust-symmetry"])).toMatchObject(refused(/M.tla:6:.*only some of the permutations/));
  expect((await reportOf(ring, { symmetry: false })).states.distinct).toBe(4);
});

test("a spec that has read that the search is breadth-first is not simulated", () => {
  const asking = counters(raw`ASSUME TLCGet("config").mode = "bfs" Next == Up /\ y' = y`);
  expect(run(asking, ["--simulate"])).toMatchObject(
    refused(/M.tla:6:.*mode is not supported with --simulate/),
  );
});

test("IOEnv has the variables that the spec names, and ci does not take the result for another value", {
  tags: "costly",
}, async () => {
  const sized = counters(
    raw`INSTANCE IOUtils Top == IF "TOP" \in DOMAIN IOEnv THEN atoi(IOEnv.TOP) ELSE 1 Next == x' \in 0..Top /\ y' = y Low == x < 5`,
    "INVARIANT Low",
  );
  expect((await reportOf(sized)).states.distinct).toBe(2);
  scratch.write("dscheck.config.ts", CI_CONFIG);
  expect(dscheck(["ci"], scratch.directory, { TOP: "4" }).code).toBe(0);
  expect(dscheck(["ci"], scratch.directory, { TOP: "5" })).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("Low"),
  });
});

test("a choice among computed strings in a late step ends the search without a verdict", async () => {
  const late = counters(
    raw`Next == x < 900 /\ x' = x + 1 /\ y' = Len(CHOOSE w \in {"n" \o ToString(k) : k \in 0..x \div 800} : TRUE)`,
  );
  const { exitCode, error } = await reportOf(late);
  expect(exitCode).toBe(150);
  expect(error?.message).toMatch(
    /M.tla:6.*a CHOOSE is not supported here, because its result may depend on the order of "n0" and "n1"/,
  );
});
