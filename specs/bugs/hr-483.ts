/** hashicorp/raft: a non-voter becomes a candidate during a membership change. */
import type { PublishedBug } from "dscheck";

export default {
  id: "hr-483",
  system: "hashicorp/raft",
  symptom: "A non-voter can become leader during a membership change",
  happened:
    "A non-voter started an election when it lost its leader while its latest configuration was not known to be committed. This was seen with read replicas of Consul.",
  inference: "The trace ends when the non-voter is a candidate.",
  sources: ["https://github.com/hashicorp/raft/pull/483"],
  runs: [
    {
      shows: "a non-voter becomes a candidate during a change",
      spec: "raft/reports/hr-483.ts",
      parameters: {},
      expect: "violated:OnlyVotersStand",
      steps: 13,
      seconds: 2,
    },
    {
      shows: "repaired: a non-voter starts no election",
      spec: "raft/reports/hr-483.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 3,
    },
  ],
} satisfies PublishedBug;
