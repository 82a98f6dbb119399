/** The commands on specs whose formulas read or change the run. */
import { afterAll, expect, test } from "vitest";
import { dscheck, type Ran, Scratch } from "../../cli/binary.ts";
import { CI_CONFIG, filesOf, type TlaCase } from "../models.ts";
import { RUNS, ring } from "../runs.ts";

const { raw } = String;
const scratch = new Scratch();
afterAll(() => scratch.remove());

function run(one: TlaCase, ...words: string[]): Ran {
  for (const [name, text] of Object.entries(filesOf(one))) scratch.write(name, text);
  return dscheck(["M.tla", ...words], scratch.directory);
}

test("the ordered search has one worker, says so, and its trace with an ALIAS replays", () => {
  const counted = ring(
    raw`ASSUME TLCSet(1, 0) Low == x + y < 3 /\ TLCGet("level") < 9 Shown == [sum |-> x + y]
Next == (Right \/ Down) /\ TLCSet(1, TLCGet(1) + 1)`,
    "INVARIANT Low ALIAS Shown",
  );
  const { code, stdout } = run(counted, "--workers", "2", "--report", "json=trace.json");
  expect(code).toBe(12);
  expect(stdout).toMatch(/sum += 3\n.*\nSearch +one worker, no cache and no audit, because TLCGet/s);
  expect(dscheck(["replay", "trace.json"], scratch.directory).code).toBe(0);
});

test("a checkpoint of the ordered search is refused, and ci runs it each time without one", () => {
  expect(run(RUNS["a step that is not possible"]!, "--checkpoint", "kept")).toMatchObject({
    code: 150,
    stderr: expect.stringMatching(/M.tla:8.*_POSSIBLE depends on the order.*remove --checkpoint/),
  });
  const { stderr } = run(RUNS["a register counts the evaluations of a constraint"]!);
  expect(stderr).toBe('<<"out", 19>>\n');
  scratch.write("dscheck.config.ts", CI_CONFIG);
  for (const _ of [1, 2])
    expect(dscheck(["ci"], scratch.directory)).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(stderr),
    });
});

test("a false postcondition can be expected", () => {
  expect(run(RUNS["a false postcondition"]!, "--expect", "violated:Whole", "--verbose")).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/Whole +postcondition +VIOLATED.*M.tla:8: POSTCONDITION Whole is false/s),
  });
});
