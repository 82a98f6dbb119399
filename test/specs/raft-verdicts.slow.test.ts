/** What a single selected property says: no reduction, history or fault may hide its violation. */
import { expect, test } from "vitest";
import dqlite from "../../specs/dqlite.ts";
import { membersIn } from "../../specs/raft/features/members.ts";
import { type Log, lastTerm, type Node, type ServerRecord } from "../../specs/raft/server.ts";
import raft from "../../specs/raft.ts";
import raftClients from "../../specs/raft-clients.ts";
import raftMembers from "../../specs/raft-members.ts";
import { firstFailure, type Values } from "../nightly/comparison.ts";
import { reachableTexts } from "../support/reachable.ts";

test.each<readonly [property: string, values: Values]>([
  // Two leaders of one term write different entries.
  ["StateMachineSafety", { bug: "vote-granted-twice" }],
  ["LogMatching", { bug: "vote-granted-twice" }],
  ["CommittedStable", { bug: "vote-granted-twice" }],
  ["StateMachineSafety", { bug: "vote-not-persisted", restart: 1, ghosts: false, lemmas: false }],
  ["LogMatching", { amnesia: 1 }],
  // A heartbeat without news makes a server forget its vote.
  ["ElectionSafety", { bug: "vote-forgotten-on-append" }],
  // Every fault that crashes asks what is left on disk.
  ["ElectionSafety", { bug: "vote-not-persisted", powerLoss: 1 }],
  // The only server that knew an entry to be committed has lost it.
  ["LeaderCompleteness", { nodes: 1, bug: "log-not-persisted", restart: 1 }],
  ["StateMachineSafety", { nodes: 1, bug: "log-not-persisted", restart: 1 }],
])("raft: %s alone is violated, with %j", (property, values) => {
  expect(firstFailure(raft, values, [property])).toBe(property);
});

test("raft-clients: a vote that is not on disk gives a term two leaders", () => {
  expect(firstFailure(raftClients, { bug: "vote-not-persisted", restart: 1 }, ["ElectionSafety"])).toBe(
    "ElectionSafety",
  );
});

test.each(["restart", "stepDown"])(
  "raft: a refusal of an earlier term is no answer to a leader, with %s",
  (fault) => {
    expect(firstFailure(raft, { requests: 1, unreduced: "refusals", [fault]: 1 })).toBeNull();
  },
);

test("dqlite: a loss of power leaves what was written", () => {
  expect(firstFailure(dqlite, { nodes: 2, restart: 0, powerLoss: 1 })).toBeNull();
});

/** Whether the last configuration among these entries has server i. */
function isMember(entries: Log, i: Node): boolean {
  const entry = entries.findLast((one) => membersIn(one) !== null);
  return entry !== undefined && membersIn(entry)!.has(i);
}

/** What is true of some leader in some reachable state. */
const leaders = (values: Values): string =>
  reachableTexts<ServerRecord>(raftMembers, values, ({ role, log, commitIndex, currentTerm, votedFor }) => {
    if (role !== "leader") return "";
    const known = isMember(log.take(commitIndex), votedFor!) ? "known" : "not known";
    const member = isMember(log, votedFor!) ? "member" : "removed";
    return `${member}, ${known} to be committed; ${lastTerm(log) < currentTerm ? "elected after the change" : ""}`;
  }).join("\n");

test("raft-members: a server that has restarted leads before it knows of any commit", () => {
  expect(leaders({ nodes: 1, founders: 1, changes: 0, restart: 0 })).not.toContain("not known");
  expect(leaders({ nodes: 1, founders: 1, changes: 0, restart: 1 })).toContain(
    "member, not known to be committed",
  );
});

test("raft-members: a server that was added leads before it knows that its addition is committed", {
  tags: "costly",
}, () => {
  const values = { founders: 2, does: "add", changes: 1, requests: 0, pending: "one" };
  expect(leaders(values)).toContain("member, not known to be committed; elected after the change");
});

test("raft-members: a server that a change removes is elected again, unless voters alone stand", () => {
  const values = { nodes: 2, founders: 2, does: "remove-itself", changes: 1, requests: 0, pending: "one" };
  const again = "removed, known to be committed; elected after the change";
  expect(leaders({ ...values, maxElections: 3 })).toContain(again);
  expect(leaders({ ...values, maxElections: 3, stands: "voters" })).not.toContain(again);
});
