/** ZooKeeper: a server reports an older last zxid than its log has. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-2845",
  system: "ZooKeeper",
  symptom: "A server has data that no other has, after a leader change without a restart",
  happened:
    "A server that lost its leader went into the election with what it had in memory, and that was what had been committed. Its log had more. The next leader sent what came after that, and the follower had both.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-2845",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 10, seconds: 12 },
  runs: [
    {
      shows: "a follower keeps a transaction that its leader never had",
      spec: "zookeeper.ts",
      parameters: { restart: 0, version: "claims-memory" },
      properties: ["HistoryConsistency"],
      expect: "violated:HistoryConsistency",
      steps: 15,
      seconds: 1,
    },
    {
      shows: "repaired",
      spec: "zookeeper.ts",
      parameters: { restart: 0 },

      expect: "holds",
      steps: null,
      seconds: 2,
    },
  ],
} satisfies PublishedBug;
