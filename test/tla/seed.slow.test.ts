/** `--seed` for a spec in TLA+ that draws at random. */
import { afterAll, expect, test } from "vitest";
import { dscheck, type Ran, Scratch } from "../cli/binary.ts";
import { counters, filesOf } from "./models.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const DRAWING = counters(
  String.raw`INSTANCE TLC CONSTANT Top Next == x < 9 /\ x' = x + 1 /\ \E i \in 1..2 : y' = RandomElement(1..500) Short == x < Top`,
  "CONSTANT Top = 9 INVARIANT Short",
);
for (const [name, text] of Object.entries(filesOf(DRAWING))) scratch.write(name, text);
for (const [name, text] of Object.entries(filesOf(counters(String.raw`Next == Up /\ y' = y`))))
  scratch.write(`plain/${name}`, text);

const run = (...words: string[]): Ran => dscheck(words, scratch.directory);
const reportOf = (...words: string[]) => JSON.parse(run("M.tla", "--format", "json", ...words).stdout);

test("the seed decides the states for any number of workers, and the trace replays", () => {
  const [one, two] = ["1", "2"].map((workers) =>
    reportOf("--seed", "5", "--workers", workers, "--report", "itf=trace.itf.json"),
  );
  expect(one).toMatchObject({
    parameters: { "random-seed": 5 },
    uncovered: [expect.stringContaining("--seed 5")],
  });
  expect([two.levels, two.violations]).toEqual([one.levels, one.violations]);
  expect(reportOf("--workers", "1").violations).not.toEqual(one.violations);
  scratch.write("report.json", JSON.stringify(one));
  for (const file of ["report.json", "trace.itf.json"])
    expect(run("replay", file)).toMatchObject({
      stdout: expect.stringContaining("Short"),
      stderr: "",
    });
});

test("a checkpoint keeps its seed", () => {
  run("M.tla", "--seed", "5", "--workers", "1", "--checkpoint", "kept", "--max-states", "20");
  expect(run("resume", "kept", "--workers", "1").stdout).toContain("random-seed=5");
});

test("a seed for a spec that draws nothing is refused", () => {
  expect(run("plain/M.tla", "--seed", "5").stderr).toBe(
    "dscheck: --seed has no effect without --simulate: M uses no random values\n",
  );
});
