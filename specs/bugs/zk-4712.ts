/** ZooKeeper: a server's log grows after the server has reported its last zxid. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4712",
  system: "ZooKeeper",
  symptom: "Servers have different data after a leader change without a restart",
  happened:
    "A follower that loses its leader looks for another while its log thread still has work. What that writes comes after the server has said what its last transaction is.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4712",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 13, seconds: 11 },
  runs: [
    {
      shows: "a follower has a transaction that its leader does not know of",
      spec: "zookeeper.ts",
      parameters: { restart: 0, version: "queue-survives" },
      properties: ["HistoryConsistency"],
      expect: "violated:HistoryConsistency",
      steps: 17,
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
