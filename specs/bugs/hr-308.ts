/** hashicorp/raft: check-quorum counts non-voters. */
import type { PublishedBug } from "dscheck";

export default {
  id: "hr-308",
  system: "hashicorp/raft",
  symptom: "A leader without a quorum of voters does not step down",
  happened:
    "The check of the leader's lease counted all servers that the leader had contact with, including non-voters.",
  inference: "The symptom; the pull request names only the cause.",
  sources: ["https://github.com/hashicorp/raft/pull/308"],
  runs: [
    {
      shows: "check-quorum counts non-voters",
      spec: "raft/reports/hr-308.ts",
      parameters: {},
      expect: "violated:LoneLeaderStepsDown",
      steps: 5,
      seconds: 1,
    },
    {
      shows: "repaired: only voters count",
      spec: "raft/reports/hr-308.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;
