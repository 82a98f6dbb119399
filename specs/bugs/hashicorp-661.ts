/** hashicorp/raft: a stale candidate wins after a torn vote. */
import type { PublishedBug } from "dscheck";

export default {
  id: "hashicorp-661",
  system: "hashicorp/raft",
  kind: "protocol",
  symptom: "After a crash during a vote, a candidate that lacks a committed entry can win",
  cause:
    "A crash between the two writes of a vote pairs the new term with the previous candidate, which then gets the vote without a comparison of logs.",
  repair: "A server must store the term and the candidate of a vote in one write.",
  happened:
    "The report shows that persistVote stores a vote's term and candidate in separate writes. It warns that a crash between them can let a server vote twice in one term.",
  inference:
    "The model differs from the report: it shows a stale candidate winning, not a double vote. The interrupted vote is never sent. The repair is ours. Both searches start after nine given steps.",
  sources: ["https://github.com/hashicorp/raft/issues/661"],
  runs: [
    {
      shows: "a stale candidate wins after a torn vote",
      spec: "raft/reports/hashicorp-661.ts",
      parameters: {},
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 4,
      seconds: 3,
      isSymptom: true,
    },
    {
      shows: "repaired: a vote is one write",
      spec: "raft/reports/hashicorp-661.ts",
      parameters: { fixed: true },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
