/** hashicorp/raft: check-quorum counts non-voters. */
import type { PublishedBug } from "dscheck";

export default {
  id: "hr-308",
  system: "hashicorp/raft",
  kind: "protocol",
  symptom: "A leader does not step down although it cannot reach a quorum of voters",
  cause: "When the leader checks that it can still reach a quorum, it also counts non-voters.",
  repair: "The leader must count only voters when it checks its quorum.",
  happened:
    "When the leader checked its lease, it counted all servers that it could reach, including non-voters.",
  inference: "The symptom is inferred, because the pull request names only the cause.",
  sources: ["https://github.com/hashicorp/raft/pull/308"],
  runs: [
    {
      shows: "a leader counts a non-voter towards its quorum, and does not step down",
      spec: "raft/reports/hr-308.ts",
      parameters: {},
      expect: "violated:LoneLeaderStepsDown",
      steps: 5,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: the leader counts only voters",
      spec: "raft/reports/hr-308.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
