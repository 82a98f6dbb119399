/** etcd: two of three voters are up, but neither can win an election. */
import type { PublishedBug } from "dscheck";

export default {
  id: "et-10998",
  system: "etcd",
  kind: "protocol",
  symptom: "No leader is elected after a learner is promoted and the leader fails",
  cause:
    "A learner (a non-voter) has been promoted to a voter but does not know it yet, so it refuses to vote, and the remaining voter cannot win without that vote.",
  repair: "A server must be allowed to vote even if it believes that it is a learner.",
  happened:
    "A learner's promotion can be committed before the learner hears of it. The learner then kept refusing to vote, although the remaining voter needed its vote.",
  inference:
    "In the model, a configuration takes effect when it is appended. In etcd, it takes effect when it is applied.",
  sources: ["https://github.com/etcd-io/etcd/pull/10998"],
  runs: [
    {
      shows: "two of three voters are up, but neither can win an election",
      spec: "raft/reports/et-10998.ts",
      parameters: {},
      expect: "violated:Availability",
      steps: 11,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows: "repaired: learners may vote",
      spec: "raft/reports/et-10998.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 2,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
