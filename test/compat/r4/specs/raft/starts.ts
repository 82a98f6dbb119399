/** Raft: beginnings for `startAfter`, for bugs that come late. They need the reductions `sending` and `steps`. */

/** n1 is elected with the vote of n2. */
export const ELECTION = ["Timeout(n1)", "HandleRequestVote(n1->n2)", "HandleRequestVoteResponse(n2->n1)"];

/** n2 stores an entry of n1, and n1 learns of it. */
export const ROUND = ["HandleAppendEntries(n1->n2)", "HandleAppendEntriesResponse(n2->n1)"];

/** Of three servers n1 leads term 1, and all know its first entry to be committed.  */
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
