/** Raft: trace prefixes for `startAfter`, to reach deep bugs. They need the reductions `sending` and `steps`. */

/** n1 is elected with the vote of n2. */
export const ELECTION = ["Timeout(n1)", "HandleRequestVote(n1->n2)", "HandleRequestVoteResponse(n2->n1)"];

/** n2 stores an entry from n1, and n1 receives the acknowledgement. */
export const ROUND = ["HandleAppendEntries(n1->n2)", "HandleAppendEntriesResponse(n2->n1)"];

/** For three servers: n1 leads term 1, and every server knows that the first entry is committed. */
export const FIRST_COMMIT = [
  "Timeout(n1)",
  "HandleRequestVote(n1->n2)",
  "HandleRequestVote(n1->n3)",
  "HandleRequestVoteResponse(n2->n1)",
  "ClientRequest(n1)",
  "HandleAppendEntries(n1->n2)",
  "HandleAppendEntries(n1->n3)",
  "HandleAppendEntriesResponse(n2->n1)",
  "HandleAppendEntriesResponse(n3->n1)",
  "HandleHeartbeat(n1->n2)",
  "HandleHeartbeat(n1->n3)",
];

/**
 * For three servers: n1 leads term 1 and has an entry that it has sent to no server. n2 wins term 2 without n1's vote,
 * and commits another entry at the same index. Unlike the prefixes above, this one needs `sending` to be off, as it is
 * with snapshots.
 */
export const CONFLICT = [
  ...ELECTION,
  "HandleRequestVote(n1->n3)",
  "ClientRequest(n1)",
  "Timeout(n2)",
  "HandleRequestVote(n2->n3)",
  "HandleRequestVoteResponse(n3->n2)",
  "ClientRequest(n2)",
  "SendAppendEntries(n2, n3)",
  "HandleAppendEntries(n2->n3)",
  "HandleAppendEntriesResponse(n3->n2)",
];
