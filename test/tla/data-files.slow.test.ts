/** Results of a spec that reads a file belong to the content of that file, and only a check writes files. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { dscheck, type Ran, Scratch } from "../cli/binary.ts";
import { skipPacking } from "../support/no-packing.ts";
import { counters, filesOf } from "./models.ts";

const FOLLOWING = counters(
  String.raw`INSTANCE Json Log == ndJsonDeserialize("log.ndjson")
Next == x < Len(Log) /\ x' = x + 1 /\ y' = y + Log[x'] Low == y < 9`,
  "INVARIANT Low",
);

skipPacking();

let scratch: Scratch;
beforeEach(() => {
  scratch = new Scratch();
  for (const [name, text] of Object.entries(filesOf(FOLLOWING))) scratch.write(`specs/${name}`, text);
  scratch.write("specs/log.ndjson", "1\n2\n3\n");
});
afterEach(() => scratch.remove());

const run = (...words: string[]): Ran => dscheck(words, scratch.directory);

test("ci uses a result only while the file is the same, and never takes the check for unchanged", {
  tags: "costly",
}, () => {
  expect(run("init").code).toBe(0);
  for (const words of ["init -q", "add .", "-c user.name=a -c user.email=a@example.com commit -qm a"])
    execFileSync("git", words.split(" "), { cwd: scratch.directory });
  expect(run("ci").code).toBe(0);
  expect(run("ci")).toMatchObject({ code: 0, stdout: expect.stringContaining("cache") });
  scratch.write("log.ndjson", "9\n");
  expect(run("ci", "--base", "HEAD", "--changed-only").code).toBe(1);
});

test("a checkpoint does not continue with another content", () => {
  run("specs/M.tla", "--workers", "1", "--checkpoint", "kept", "--max-states", "2");
  scratch.write("specs/log.ndjson", "9\n2\n3\n");
  expect(run("resume", "kept").stderr).toMatch(/was written before specs\/log.ndjson was changed/);
});

test("each step of a check writes once, describe does not, and ci does not cache", { tags: "costly" }, () => {
  const writing = counters(String.raw`INSTANCE CSV
ASSUME CSVWrite("x", <<>>, "out.csv") /\ CSVRecords("out.csv") > 0
Next == Up /\ y' = y /\ CSVWrite("%s", <<x'>>, "out.csv")`);
  for (const [name, text] of Object.entries(filesOf(writing))) scratch.write(`specs/${name}`, text);
  const out = `${scratch.directory}/out.csv`;
  expect([run("describe", "specs/M.tla").code, run("init").code, existsSync(out)]).toEqual([0, 0, false]);
  expect([run("ci").code, run("ci").code]).toEqual([0, 0]);
  expect(readFileSync(out, "utf8")).toBe("x\n1\n2\n0\n".repeat(2));
});

test("ci reports a false POSTCONDITION as a verdict, not as a wrong option", { tags: "costly" }, () => {
  const unmet = counters(
    `INSTANCE TLC Longer == TLCGet("diameter") > 99 Next == x < 2 /\\ x' = x + 1 /\\ y' = y`,
    "POSTCONDITION Longer",
  );
  for (const [name, text] of Object.entries(filesOf(unmet))) scratch.write(`specs/${name}`, text);
  run("init");
  expect(run("ci")).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("POSTCONDITION Longer is false"),
  });
});
