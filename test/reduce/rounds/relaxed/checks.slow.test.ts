/** Whole checks of the paper's Raft for any number of terms. test/nightly/paper-raft.test.ts has the larger ones. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../../src/base/errors.ts";
import { dscheck, Scratch } from "../../../cli/binary.ts";
import { checked } from "../../../support/check.ts";
import { declaring, type Edit, editedText, paperRaft } from "./paper.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SMALL = { nodes: 2, maxTerm: "any", requests: 1 };

function check(edits: readonly Edit[], parameters: Record<string, number | string> = {}) {
  scratch.write("raft.ts", paperRaft(...edits));
  return checked(join(scratch.directory, "raft.ts"), { set: { ...SMALL, ...parameters }, deadlock: false });
}

function command(edits: readonly Edit[], words: string) {
  scratch.write("raft.ts", paperRaft(...edits));
  const { code, stdout, stderr } = dscheck(
    ["raft.ts", "--workers", "1", "--no-deadlock", ...words.split(" ")],
    scratch.directory,
  );
  return { code, text: (stdout + stderr).replaceAll(/\s+/g, " ") };
}

test("the spec holds without a note, and also on a bag with the declaration that dscheck has printed", {
  tags: "costly",
}, async () => {
  const report = await check([]);
  expect(report).toMatchObject({
    exitCode: EXIT.ok,
    properties: expect.arrayContaining([expect.objectContaining({ verdict: "reached" })]),
  });
  expect(report.notes ?? []).toEqual([]);
  const { added, inferred } = report.reduce!.rounds!;
  expect(added).toEqual(["any-amounts", "early-sends", "lasting-messages", "stale-answers"]);
  const written = await check([declaring(inferred!), ['kind: "set"', 'kind: "bag"']]);
  expect(written.exitCode).toBe(EXIT.ok);
  expect(written.reduce!.rounds).toEqual({ applied: true, added });
});

test("a mistake in the election has a real trace", { tags: "costly" }, async () => {
  const report = await check([[" && (me.votedFor ?? from) === from", ""]], { nodes: 3 });
  expect(report).toMatchObject({ exitCode: EXIT.invariant, violations: [{ property: "ElectionSafety" }] });
});

test("a guard may compare the parameter itself", { tags: "costly" }, async () => {
  const report = await check([["!s.within(maxTerm, term)", "term > p.maxTerm"]]);
  expect(report).toMatchObject({ exitCode: EXIT.ok, conclusion: { kind: "holds-within" } });
  expect(report.notes ?? []).toEqual([]);
});

test.for([
  ["nodes", "it gives the size of an id set"],
  ["requests", "a property uses it"],
  ["retries", "only a limit on rounds"],
])("%s cannot be any", ([name, reason]) => {
  const retries: Edit = ["bug: flag(", 'retries: integer({ default: 1, meaning: "" }), bug: flag('];
  const { code, text } = command([retries], `--set ${name}=any`);
  expect(text).toContain(`${name}=any is not possible: ${reason}`);
  expect(code).toBe(EXIT.option);
});

test("a refusal names each obstacle with its line, and its command finds the bug", { tags: "costly" }, () => {
  const edits: Edit[] = [
    ['"candidate" || term !== me.currentTerm ||', '"candidate" ||'],
    declaring('m.invariant("Quiet", { i: nodes }, (s, { i }) => s.mailbox(net, i).size < 99);'),
  ];
  // The limit ends the check's own search for the bug.
  const { code, text } = command(edits, "--set requests=0 --set maxTerm=any --max-states 5");
  expect(code).toBe(EXIT.rule);
  expect(text).toMatch(/OnVoteReply at raft\.ts:\d+:\d+ has an effect/);
  expect(text).toMatch(/Quiet at raft\.ts:\d+:\d+ reads the network/);
  const [, words] = /bounded model: npx dscheck raft\.ts (.*? --simulate)/.exec(text)!;
  expect(command(edits, `${words} --seed 1`).code).toBe(EXIT.invariant);
});

test("a stale vote gets a trace that can be replayed, and the report names its search", {
  tags: "costly",
}, () => {
  const edit: Edit = ['"candidate" || term !== me.currentTerm ||', '"candidate" ||'];
  const { code, text } = command([edit], "--nodes 2 --set requests=0 --set maxTerm=any");
  expect(code).toBe(EXIT.invariant);
  expect(text).toMatch(/shorter traces may exist.* The bug finder then found this violation/);
  expect(dscheck(["replay", "raft.ts"], scratch.directory).stdout).toMatch(/ElectionSafety.* is violated/);
});

test("a leader that counts a stale reply loses an entry with four requests", { tags: "costly" }, () => {
  scratch.write("raft.ts", paperRaft(['"leader" || term !== me.currentTerm', '"leader"']));
  scratch.write("stale.yaml", editedText("test/fixtures/rounds/stale-reply.yaml", []));
  expect(dscheck(["replay", "stale.yaml"], scratch.directory).stdout).toContain(
    "violated:LeaderCompleteness: met",
  );
});
