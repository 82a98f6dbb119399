/** A sample of test/nightly/mutants.test.ts, on smaller models. */
import { expect, test } from "vitest";
import { judge } from "../support/mutants/judge.ts";
import { RAFT, STAR, ZAB } from "../support/mutants/subjects.ts";

test.each([
  ["Math.min(leaderCommit, lastNew) -> leaderCommit", "revealed", RAFT, { maxElections: 1, requests: 1 }],
  ["Math.min(leaderCommit, lastNew) -> lastNew", "fails", RAFT, {}],
  ["epoch > me.acceptedEpoch -> epoch >= me.acceptedEpoch", "survives", ZAB, { disconnect: 0 }],
  ["epoch < me.acceptedEpoch -> false", "fails", STAR, {}],
])("the mutant %s: %s", async (edit, outcome, subject, values) => {
  const mutant = subject.mutants().find(({ name }) => name.endsWith(edit))!;
  expect(await judge({ ...subject, values: { ...subject.values, ...values } }, mutant)).toMatchObject({
    outcome,
  });
});
