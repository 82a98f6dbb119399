/** etcd: two of three voters are up, but neither can win an election. */
import type { PublishedBug } from "dscheck";

export default {
  id: "et-10998",
  system: "etcd",
  symptom: "No leader is elected after a learner was promoted and the leader failed",
  happened:
    "A promotion can be committed without the learner. It went on refusing its vote, which the remaining voter needed.",
  inference: "A configuration counts here when it is appended; in etcd it counts when it is applied.",
  sources: ["https://github.com/etcd-io/etcd/pull/10998"],
  runs: [
    {
      shows: "two of three voters run, and neither can win",
      spec: "raft/reports/et-10998.ts",
      parameters: {},
      expect: "violated:Availability",
      steps: 11,
      seconds: 2,
    },
    {
      shows: "repaired: learners vote",
      spec: "raft/reports/et-10998.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 2,
    },
  ],
} satisfies PublishedBug;
