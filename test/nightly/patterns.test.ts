/** Every run of the patterns by the oracle, and a project that begins with each pattern. */
// Resumes at any test.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { applyPaperEdit, isMistake, PAPER_EDITS } from "../../bench/gate/paper-edits.js";
import patterns from "../../specs/patterns/index.ts";
import { PAPER_PROTOCOLS } from "../../src/cli/init/paper-protocols.ts";
import { dscheck, Scratch } from "../cli/binary.ts";
import { DEFAULTS } from "../support/engine.ts";
import { Oracle } from "../support/oracle.ts";
import { PATTERN_RUNS } from "../support/patterns.ts";

test.each(PATTERN_RUNS)("the oracle finds what is recorded for $id: $shows", async (run) => {
  const oracle = new Oracle(await run.model(), { depthMax: run.steps, statesMax: 200_000 });
  const { distinct, violations } = oracle.expected({
    ...DEFAULTS,
    symmetry: true,
    keepGoing: true,
    depthMax: run.steps,
  });
  const found = violations
    .filter(({ property }) => run.properties?.includes(property) ?? true)
    .map(({ property, steps }) => [`violated:${property}`, steps]);
  if (run.steps === null) expect(found).toEqual([]);
  else expect(found).toContainEqual([run.expect, run.steps]);
  expect({ distinct }).toMatchObject(run.counts ?? {});
});

test.each(patterns)("a project that begins with $id passes its checks", ({ id, runs }) => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  expect(dscheck(["init", "--pattern", id], scratch.directory).code).toBe(0);
  const { code, stdout } = dscheck(["ci", "--workers", "1"], scratch.directory);
  expect(stdout).toContain(`${runs.length + 1} of ${runs.length + 1} checks as expected`);
  expect(code).toBe(0);
});

function gateOf(pattern: string, edit: (spec: string) => string, ...words: string[]) {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  expect(dscheck(["init", "--pattern", pattern], scratch.directory).code).toBe(0);
  const spec = `specs/${pattern.replace("paper-", "")}.ts`;
  scratch.write(spec, edit(readFileSync(join(scratch.directory, spec), "utf8")));
  return dscheck(["ci", ...words], scratch.directory);
}

test.each(PAPER_PROTOCOLS)("a project that begins with $id passes its checks", ({ id, checks }) => {
  const { code, stdout } = gateOf(id, (spec) => spec);
  expect(stdout).toContain(`${checks.length} of ${checks.length} checks as expected\n`);
  expect(code).toBe(0);
});

test.each([
  ["paper-raft", "me.nextIndex.get(from, 1) - 1);", "me.nextIndex.get(from, 1));"],
  ["paper-raft", "votes.size < nodes.majority", "votes.size <= nodes.size"],
  ["paper-zab", 'next.send(net, { type: "COMMITLD", from: i, to: j, count: me.delivered })', "next"],
])("the check of progress in %s fails without %s", (pattern, correct, wrong) => {
  const { code, stdout } = gateOf(pattern, (spec) => spec.replace(correct, wrong), "progress");
  expect([code, stdout]).toEqual([1, expect.stringContaining("got: VIOLATED")]);
});

test("the check two-slots fails if an acceptor forgets its other slots", () => {
  const forgets = (spec: string) =>
    spec.replace("me.accepted.set(slot, value(", "me.accepted.clear().set(slot, value(");
  const { code, stdout } = gateOf("paper-paxos", forgets, "two-slots");
  expect([code, stdout]).toEqual([1, expect.stringContaining("got: VIOLATED")]);
});

test("the check exhaustive covers three servers with membership changes and snapshots", () => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  expect(dscheck(["init", "--pattern", "paper-raft"], scratch.directory).code).toBe(0);
  applyPaperEdit("members", scratch.directory);
  const { code, stdout } = dscheck(["ci", "exhaustive"], scratch.directory);
  expect([code, stdout]).toEqual([0, expect.stringMatching(/exhaustive +holds within bounds +[\d,]+ cases/)]);
});

test.each(PAPER_EDITS.filter((edit) => !/^plain$|blind/.test(edit)))(
  "the gate of paper-raft judges the edit %s",
  (edit) => {
    const scratch = new Scratch();
    onTestFinished(() => scratch.remove());
    expect(dscheck(["init", "--pattern", "paper-raft"], scratch.directory).code).toBe(0);
    applyPaperEdit(edit, scratch.directory);
    const { code, stdout } = dscheck(["ci", "--fail-fast"], scratch.directory);
    const wanted = isMistake(edit)
      ? ([1, "got: VIOLATED"] as const)
      : ([0, "4 of 4 checks as expected"] as const);
    expect([code, stdout]).toEqual([wanted[0], expect.stringContaining(wanted[1])]);
  },
);
