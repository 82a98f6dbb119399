/** ZooKeeper: a follower writes the new epoch before that epoch's history. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4643",
  system: "ZooKeeper",
  symptom: "Committed transactions are cut off after a follower crashed while it joined",
  happened:
    "A follower wrote the new epoch first, and what it lacked of the history then. After a crash in between it came back with the later epoch and the shorter history, won the election, and the others cut off what it did not have.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4643",
    "https://github.com/apache/zookeeper/pull/2028",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 21, seconds: 17 },
  runs: [
    {
      shows: "who has the epoch and not the history leads",
      spec: "zookeeper.ts",
      parameters: { version: "pr-1848" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 16,
      seconds: 2,
    },
    {
      shows: "repaired",
      spec: "zookeeper.ts",
      parameters: {},

      expect: "holds",
      steps: null,
      seconds: 7,
    },
  ],
} satisfies PublishedBug;
