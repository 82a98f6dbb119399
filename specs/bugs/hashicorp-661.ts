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
    "The report shows that persistVote stores a vote's term and candidate in separate writes. It warns that a crash between them can let a server vote twice in one term. A later study by Antithesis derives from the code that a stale candidate can win, and names ticket 746 for that.",
  inference:
    "The model shows a stale candidate winning, as in the study, and not the report's double vote. The interrupted vote is never sent. The repair is ours; the study's patch writes the candidate before the term instead. We have not read ticket 746. Both searches start after nine given steps.",
  sources: [
    "https://github.com/hashicorp/raft/issues/661",
    "https://github.com/antithesishq/hashicorp-raft-formalized/blob/abcc6e40ec7a082a480be956981f345aa989664c/antithesis-fm/patches/README.md",
    "https://github.com/hashicorp/raft/issues/746",
  ],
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
