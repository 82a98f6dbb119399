/** The rules of raft-library that only warn, on a Raft with planted bugs. */
import { describe, expect, test } from "vitest";
import { fullRaftParameters, raftLibrary } from "../../../specs/raft/library.ts";
import { messagesFor } from "../../../src/engine/evaluation/instances.ts";
import { actionText } from "../../../src/engine/step/step-text.ts";
import { readerOf, Stepper } from "../../../src/engine/step/stepper.ts";
import { type DriverFunction, defineSpec } from "../../../src/index.ts";
import type { Model } from "../../../src/spec/model/model.ts";

const { fullRaft } = (await import(new URL("./fixtures/full-raft.mjs", import.meta.url).href)) as {
  fullRaft: (bug: string, hello: object) => DriverFunction;
};

const BUDGETS = {
  elections: 4,
  writes: 2,
  reads: 2,
  heartbeats: 2,
  additions: 2,
  removals: 2,
  transfers: 2,
  restart: 1,
  crashAfter: 1,
};

function modelWith(bug: string, given: Record<string, number | string> = {}): Model {
  const driver = fullRaft(bug, { links: "ordered" });
  const spec = defineSpec({
    name: "warned",
    parameters: fullRaftParameters,
    model: (m, p) => raftLibrary(m, p, { driver, full: true, warnings: true }),
  });
  return spec.instantiate(spec.resolve({ ...BUDGETS, ...given }));
}

/** Takes the steps, and returns the text of each warning. */
function warningsOn(model: Model, steps: readonly string[]): string[] {
  const stepper = new Stepper(model);
  let [parts] = stepper.initialStates();
  return steps.flatMap((text) => {
    const before = parts;
    const step = stepper.instances
      .filter(({ action }) => text.startsWith(`${action.name}(`))
      .flatMap((instance) =>
        messagesFor(instance, readerOf(before))
          .filter((message) => message === null || actionText(instance, message) === text)
          .flatMap((message) => stepper.expandBy(instance, message, before).successors),
      )
      .find((one) => one.text === text);
    if (step === undefined) throw new Error(`${text} is not enabled`);
    parts = step.parts;
    return stepper
      .violatedSteps(before, step, ({ isWarning }) => isWarning === true)
      .map(({ property }) => `${property.name}: ${stepper.look(parts, (s) => property.explain!(s, s))}`);
  });
}

const deliver = (i: number, j: number): string => `Deliver(n${i}->n${j})`;
const exchanges = (count: number, i: number, j: number): string[] =>
  Array.from({ length: count }, () => [deliver(i, j), deliver(j, i)]).flat();

/** Node 1 sends a message at its start. It then wins a pre-vote and a vote, and commits its first entry. */
const ELECTED = [deliver(1, 2), "Timeout(n1)", ...exchanges(2, 1, 2)];
const SETTLED = [...ELECTED, ...exchanges(1, 1, 2)];

const CASES: readonly [bug: string, steps: readonly string[], warning: string][] = [
  [
    "reads-locally",
    [...SETTLED, "Read(n1)"],
    "ReadHasQuorum: no message: n1 answers read 3; since the read began, it has heard of 1 of 3 voters",
  ],
  [
    "rewrites-log",
    [...SETTLED, "Write(n1)", "CrashAfter(n2, 1)", deliver(1, 2)],
    "KeepsEntries: crash in Append: n2 drops entries 1 to 1 without a conflict, at Append",
  ],
  [
    "follows-config-late",
    [...SETTLED, "Add(n1, n4)", deliver(1, 2)],
    "VotersFollowLog: while running: n2 has the voters 1, 2, 3, but n1 had 1, 2, 3, 4 with the same log and commit index",
  ],
  [
    "keeps-conflicts",
    [...ELECTED, "Timeout(n2)", ...exchanges(3, 2, 3), "Heartbeat(n2)", ...Array(4).fill(deliver(2, 1))],
    "CommitsSendersEntry: n1 commits its entry 1, which the sender n2 did not have",
  ],
  [
    "counts-old-answers",
    [
      ...SETTLED,
      ...exchanges(2, 1, 3),
      deliver(1, 3),
      "Transfer(n1, n2)",
      deliver(1, 2),
      ...exchanges(1, 2, 1),
      "Transfer(n2, n1)",
      ...exchanges(2, 2, 1),
      deliver(2, 1),
      deliver(3, 1),
    ],
    "MatchFromOwnTerm: n1 raises its match index for n3 to 1 in term 3, for a message from term 1",
  ],
  [
    "needs-no-votes",
    [deliver(1, 2), "Timeout(n1)", ...exchanges(1, 1, 2)],
    "ElectedByMajority: n1 leads term 1 with the support of 1 of 3 voters",
  ],
  [
    "overlaps-changes",
    [...SETTLED, "Add(n1, n4)", "Remove(n1, n3)"],
    "OneChange: second change: n1 changes its voters in entry 3, but the change in entry 2 is not committed",
  ],
];

describe.each(CASES)("the planted bug %s", (bug, steps, warning) => {
  test("gets its warning", () => expect(warningsOn(modelWith(bug), steps)).toEqual([warning]));
  test("has steps on which a correct library gets none", () =>
    expect(warningsOn(modelWith("none"), steps)).toEqual([]));
});

test("a crash between the two writes of a vote gets a warning, and a crash after one whole write gets none", () => {
  const steps = [...SETTLED, "Transfer(n1, n2)", "CrashAfter(n2, 1)", deliver(1, 2)];
  expect(warningsOn(modelWith("tears-vote"), steps)).toEqual([
    "VotesOnRequest: vote without a request: n2 has given its vote of term 2 to n1",
  ]);
  expect(warningsOn(modelWith("shows-vote"), steps)).toEqual([]);
});

test("a restart must not undo the term and the entries of a request for votes", () => {
  const warningsAfter = (bug: string, steps: readonly string[]): string[] =>
    warningsOn(modelWith(bug, { without: "KeepsEntries" }), [...SETTLED, ...steps, "Restart(n2)"]);
  const campaign = ["Transfer(n1, n2)", deliver(1, 2)];
  expect(warningsAfter("never-syncs", campaign)).toEqual([
    "KeepsCandidacy: term and entries lost: n2 has asked for votes in term 2 with entry 1, but restarts in term 0 without that entry",
  ]);
  expect(warningsAfter("none", campaign)).toEqual([]);
  // This starts only a pre-vote.
  expect(warningsAfter("never-syncs", ["Timeout(n2)"])).toEqual([]);
});

test("a candidate may be one change of the voters behind, but not two", () => {
  const changes = [...SETTLED, "Remove(n1, n3)", ...exchanges(1, 1, 2), "Add(n1, n4)", ...exchanges(1, 1, 2)];
  const warningsAfter = (bug: string, steps: readonly string[]): string[] =>
    warningsOn(modelWith(bug, { without: "VotersFollowLog" }), [...changes, ...steps, "Timeout(n2)"]);
  expect(warningsAfter("follows-config-late", [])).toEqual([]);
  expect(warningsAfter("follows-config-late", ["Restart(n2)"])).toEqual([
    "VotersAreRecent: n2 campaigns among the voters 1, 2, 3, but n1 has committed the same log with the voters 1, 2, 4",
  ]);
  expect(warningsAfter("none", ["Restart(n2)"])).toEqual([]);
});

test("a read that a follower confirms gets no warning", () => {
  expect(warningsOn(modelWith("none"), [...SETTLED, "Read(n1)", ...exchanges(1, 1, 2)])).toEqual([]);
});

test("a restart may lose the unsynced entries of a former leader", () => {
  const steps = [
    ...ELECTED,
    "Timeout(n2)",
    ...exchanges(1, 2, 3),
    deliver(2, 1),
    deliver(2, 1),
    "Restart(n1)",
  ];
  expect(warningsOn(modelWith("syncs-late"), steps)).toEqual([]);
});

test("without leaves out a rule", () => {
  const model = modelWith("reads-locally", { without: "ReadHasQuorum" });
  expect(warningsOn(model, [...SETTLED, "Read(n1)"])).toEqual([]);
});

test("a search checks a warning only if it is selected", () => {
  const names = (selected: string[] | null) =>
    modelWith("none")
      .checkedProperties(selected)
      .map(({ name }) => name);
  expect(names(null)).not.toContain("OneChange");
  expect(names(["OneChange"])).toContain("OneChange");
});
