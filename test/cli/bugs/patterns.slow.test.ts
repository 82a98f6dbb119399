/** Patterns from the command line: finding one by its symptom, showing it, and beginning a project with it. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import bugs from "../../../specs/bugs/index.ts";
import patterns from "../../../specs/patterns/index.ts";
import { searchPatterns } from "../../../src/cli/bugs/symptom-search.ts";
import { skipPacking } from "../../support/no-packing.ts";
import { dscheck, Scratch } from "../binary.ts";

const found = (...words: string[]): string[] => searchPatterns(patterns, words).all.map(({ id }) => id);

test.each([
  ["two primaries", ["failover"]],
  ["two primaries after a network glitch", ["failover"]],
  ["a job ran twice", ["heartbeat", "checkpoint"]],
  ["a deleted item came back", ["gossip"]],
  ["Deleted rows keep coming back!", ["gossip"]],
  ["split-brain", ["failover", "consensus"]],
  ["double charges", ["retry"]],
  ["lost updates", ["active-active"]],
  ["our backups are inconsistent", ["snapshot"]],
  ["the clock jumps", ["lease"]],
  ["clocks out of sync", ["lease"]],
  ["splitbrain", ["failover"]],
  ["message delivered twice", ["retry"]],
  ["cron fired twice", ["heartbeat"]],
  ["deleted user reappeared", ["gossip"]],
  ["byzantine", ["byzantine"]],
  ["Tendermint", ["byzantine"]],
  ["the", []],
  [".*", []],
])("%s finds %j", (words, ids) => expect(found(words)).toEqual(ids));

test("a pattern is found by its symptom and by its id, which no published bug has", () => {
  for (const { id, symptom } of patterns) {
    expect([found(id)[0], found(symptom)[0]]).toEqual([id, id]);
    expect(bugs.map((bug) => bug.id)).not.toContain(id);
  }
});

test("order, case and quoting of the words do not count", async () => {
  const word = fc.oneof(fc.constantFrom("two", "lost", "job", "twice", "constructor"), fc.string());
  await fc.assert(
    fc.property(fc.array(word, { maxLength: 3 }), (words) => {
      expect(found([...words].reverse().join("\r\n").toUpperCase())).toEqual(found(...words));
    }),
    { seed: 1, numRuns: 50 },
  );
});

test("bugs prints the headline, and fails if it has only near matches", () => {
  const { code, stdout } = dscheck(["bugs", "two primaries"]);
  expect(code).toBe(0);
  expect(stdout).toMatch(/^failover +There are two primaries.*Cause +The standby.*Repair +Before the new/ms);
  const near = dscheck(["bugs", "two primaries in Postgres", "--format", "json"]);
  expect(near.code).toBe(1);
  expect(JSON.parse(near.stdout)).toMatchObject({ bugs: [], patterns: [], nearest: [{ id: "failover" }] });
});

test("reproduce shows the traces of a pattern, and that its repair holds", () => {
  const { code, stdout } = dscheck(["reproduce", "checkpoint", "--all", "--workers", "1"]);
  expect(code).toBe(0);
  expect(stdout).toContain("VIOLATED: invariant NonePaidTwice after 5 steps");
  expect(stdout.match(/^As recorded: /gm)).toHaveLength(3);
});

skipPacking();

// test/nightly/patterns.test.ts runs the checks of such projects.
test("init writes a pattern with its checks, and nothing for an unknown pattern", { tags: "costly" }, () => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  expect(dscheck(["init", "new", "--pattern", "retyr"], scratch.directory)).toMatchObject({
    code: 151,
    stderr: expect.stringContaining(
      "--pattern retyr: unknown pattern; choose one of paper-raft, paper-zab, paper-vr, paper-paxos, failover, lease",
    ),
  });
  expect(readdirSync(scratch.directory)).toEqual([]);
  expect(dscheck(["init", "--pattern", "retry"], scratch.directory).stdout).toMatch(
    /npx dscheck specs\/retry\.ts +find a counterexample/,
  );
  const read = (file: string): string => readFileSync(join(scratch.directory, file), "utf8");
  expect(read("specs/retry.ts")).toContain('name: "retry"');
  expect(read("dscheck.config.ts")).toContain('parameters: { deduplication: "in-memory" }');
});
