/** A sample of test/nightly/mutants.test.ts, on smaller models. */
import { expect, test } from "vitest";
import { explore } from "../../support/engine.ts";
import { checkEdited, loadEdited } from "../../support/mutants/edited-spec.ts";
import { judge } from "../../support/mutants/judge.ts";
import { candidateKeepsVotes, RAFT, STAR, ZAB } from "../../support/mutants/subjects.ts";

test.each([
  ["Math.min(leaderCommit, lastNew) -> leaderCommit", "revealed", RAFT, { maxElections: 1, requests: 1 }],
  ["Math.min(leaderCommit, lastNew) -> lastNew", "fails", RAFT, {}],
  ["epoch > me.acceptedEpoch -> epoch >= me.acceptedEpoch", "survives", ZAB, { disconnect: 0 }],
  ["epoch < me.acceptedEpoch -> false", "fails", STAR, {}],
])("the mutant %s: %s", { tags: "costly" }, async (edit, outcome, subject, values) => {
  const mutant = subject.mutants().find(({ name }) => name.endsWith(edit))!;
  expect(await judge({ ...subject, values: { ...subject.values, ...values } }, mutant)).toMatchObject({
    outcome,
  });
});

test("a candidate that keeps its votes in a later term fails if the two shortcuts that hide that are off", async () => {
  const spec = await loadEdited("raft.ts", candidateKeepsVotes());
  const model = spec.instantiate(spec.resolve({ requests: 0, "shortcuts-off": "steps+vote-refusals" }));
  const { violations } = explore(model, { audit: false, properties: ["ElectionSafety"] });
  expect(violations).toMatchObject([{ property: "ElectionSafety" }]);
});

test("a candidate that keeps its votes in a later term fails, although two shortcuts each hide that", async () => {
  const options = { set: { requests: 0 }, properties: ["ElectionSafety"] };
  const group = ["steps", "vote refusals"];
  expect(await checkEdited("raft.ts", candidateKeepsVotes(), options)).toMatchObject({
    exitCode: 12,
    violations: [{ property: "ElectionSafety" }],
    shortcuts: { switchedOff: group.map((shortcut) => ({ shortcut, group })) },
  });
});
