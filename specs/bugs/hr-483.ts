/** hashicorp/raft: a non-voter becomes a candidate during a membership change. */
import type { PublishedBug } from "dscheck";

export default {
  id: "hr-483",
  system: "hashicorp/raft",
  kind: "protocol",
  symptom: "A non-voter can become leader during a membership change",
  cause:
    "A non-voter starts an election if it loses contact with the leader before it learns that its latest configuration is committed.",
  repair: "A non-voter must not start an election.",
  happened:
    "A non-voter did not yet know that its latest configuration was committed. It then lost contact with the leader, and started an election. This was seen with Consul's read replicas.",
  inference:
    "The model changes one rule of Raft: any server may start an election until it knows that its latest configuration is committed.",
  whyNoSymptom:
    "The trace ends before the non-voter wins, because the search stops when it becomes a candidate.",
  sources: ["https://github.com/hashicorp/raft/pull/483"],
  runs: [
    {
      shows: "a non-voter becomes a candidate during a membership change",
      spec: "raft/reports/hr-483.ts",
      parameters: {},
      expect: "violated:OnlyVotersStand",
      steps: 13,
      seconds: 2,
    },
    {
      shows: "repaired: a non-voter does not start an election",
      spec: "raft/reports/hr-483.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
