// Invariant NoCommitInSecondTerm(n1) is violated after 10 steps (inv-commit.ts:8).
// Written by dscheck 0.7.0: npx dscheck inv-commit.ts
// This test passes while the spec has the bug. After a fix, a step below is disabled or has a different effect.
import { replay } from "dscheck";
import { expect, test } from "vitest";

test("inv-commit: Invariant NoCommitInSecondTerm(n1) is violated after 10 steps", async () => {
  const run = await replay(new URL("./inv-commit.ts", import.meta.url), {
    set: {
      nodes: 2,
      maxElections: 2,
      requests: 1,
      noOp: false,
      leaderWrites: false,
      snapshots: false,
      readIndex: false,
      followerReads: false,
      leases: false,
      transfer: false,
      singleChanges: false,
      joint: false,
      learners: false,
      preVote: false,
      checkQuorum: false,
      sessions: false,
      pipelining: false,
      conflictHints: false,
      entriesMax: 1,
      writeError: 0,
      maxSnapshots: 1,
      reads: 1,
      renewals: 1,
      ticks: 1,
      margin: 0,
      transfers: 1,
      changes: 1,
      outsiders: 0,
      extraPolls: 0,
      clients: 1,
      resends: 1,
      expiries: 0,
      compaction: false,
      chunks: 0,
      tornWrites: false,
      tears: 1,
      catchUp: false,
      crash: 0,
      restart: 0,
      powerLoss: 0,
      stepDown: 0,
      retry: 0,
      unreduced: "nothing",
      lemmas: true,
      linearizable: false,
      bug: "none",
      learnIgnored: false,
      changed: true,
    },
    steps: [
      "Timeout(n1)",
      "Timeout(n1)",
      { action: "HandleRequestVote(n1->n2)", message: { term: 2 } },
      "HandleRequestVoteResponse(n2->n1)",
      "BecomeLeader(n1)",
      "ClientRequest(n1)",
      "SendAppendEntries(n1, n2)",
      "HandleAppendEntries(n1->n2)",
      "HandleAppendEntriesResponse(n2->n1)",
      "AdvanceCommit(n1)",
    ],
    expect: "violated:NoCommitInSecondTerm",
  });

  // 1. Timeout(n1)
  expect(run.trace[1]?.told).toEqual([
    "sent n1->n2 RequestVote {lastLogIndex: 0, lastLogTerm: 0, term: 1}",
    "server[n1].currentTerm: 0 -> 1",
    "server[n1].votedFor: null -> n1",
    "server[n1].role: follower -> candidate",
    "server[n1].votesGranted: + n1",
    "elections: 2 -> 1",
  ]);

  // 2. Timeout(n1)
  expect(run.trace[2]?.told).toEqual([
    "sent n1->n2 RequestVote {lastLogIndex: 0, lastLogTerm: 0, term: 2}",
    "server[n1].currentTerm: 1 -> 2",
    "elections: 1 -> 0",
  ]);

  // 3. HandleRequestVote(n1->n2)
  expect(run.trace[3]?.told).toEqual([
    "received n1->n2 RequestVote {lastLogIndex: 0, lastLogTerm: 0, term: 2}",
    "discarded n1->n2 RequestVote {lastLogIndex: 0, lastLogTerm: 0, term: 1}",
    "sent n2->n1 RequestVoteResponse {granted: true, term: 2}",
    "server[n2].currentTerm: 0 -> 2",
    "server[n2].votedFor: null -> n1",
  ]);

  // 4. HandleRequestVoteResponse(n2->n1)
  expect(run.trace[4]?.told).toEqual([
    "received n2->n1 RequestVoteResponse {granted: true, term: 2}",
    "server[n1].votesGranted: + n2",
  ]);

  // 5. BecomeLeader(n1)
  expect(run.trace[5]?.told).toEqual([
    "server[n1].role: candidate -> leader",
    "server[n1].votesGranted: - n1, n2",
    "server[n1].nextIndex[n2]: (none) -> 1",
    "server[n1].matchIndex[n2]: (none) -> 0",
    "server[n1].commitSent[n2]: (none) -> 0",
    "wins[2]: (none) -> 1",
  ]);

  // 6. ClientRequest(n1)
  expect(run.trace[6]?.told).toEqual([
    "server[n1].log[0]: (none) -> 2",
    "requests: 1 -> 0",
  ]);

  // 7. SendAppendEntries(n1, n2)
  expect(run.trace[7]?.told).toEqual([
    "sent n1->n2 AppendEntries {entries: [2], leaderCommit: 0, prevIndex: 0, prevTerm: 0, term: 2}",
    "server[n1].awaiting: + n2",
  ]);

  // 8. HandleAppendEntries(n1->n2)
  expect(run.trace[8]?.told).toEqual([
    "received n1->n2 AppendEntries {entries: [2], leaderCommit: 0, prevIndex: 0, prevTerm: 0, term: 2}",
    "sent n2->n1 AppendEntriesResponse {matchIndex: 1, success: true, term: 2}",
    "server[n2].log[0]: (none) -> 2",
  ]);

  // 9. HandleAppendEntriesResponse(n2->n1)
  expect(run.trace[9]?.told).toEqual([
    "received n2->n1 AppendEntriesResponse {matchIndex: 1, success: true, term: 2}",
    "server[n1].nextIndex[n2]: 1 -> 2",
    "server[n1].matchIndex[n2]: 0 -> 1",
    "server[n1].awaiting: - n2",
  ]);

  // 10. AdvanceCommit(n1)
  expect(run.trace[10]?.told).toEqual([
    "server[n1].commitIndex: 0 -> 1",
    "committed[1]: (none) -> {by: 2, entry: 2, index: 1, term: 2}",
  ]);

  // NoCommitInSecondTerm(n1) fails here.
  expect(run.failed).toContain("NoCommitInSecondTerm");
  expect(run.expected).toEqual({ outcome: "violated:NoCommitInSecondTerm", met: true, why: null });
});
