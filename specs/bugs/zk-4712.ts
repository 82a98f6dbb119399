/** ZooKeeper: a server's log grows after the server has reported its last zxid. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4712",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "Servers have different data after a leader change without a restart",
  cause:
    "After a server has reported its last logged transaction in an election, a background thread appends more queued transactions, so the server's log has transactions unknown to the new leader.",
  repair: "A server must let its log thread write all queued transactions before it enters an election.",
  happened:
    "A follower that loses its leader enters an election while its log thread still has queued transactions. The thread writes them after the server has reported its last transaction.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4712",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 13, seconds: 11 },
  runs: [
    {
      shows: "a follower has a transaction that its leader does not have",
      spec: "zookeeper.ts",
      parameters: { restart: 0, version: "queue-survives" },
      properties: ["HistoryConsistency"],
      expect: "violated:HistoryConsistency",
      steps: 17,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a server writes all queued transactions before it enters an election",
      spec: "zookeeper.ts",
      parameters: { restart: 0 },
      expect: "holds",
      steps: null,
      seconds: 2,
      isMainRepair: true,
    },
  ],
  releases: {
    directory: "zookeeper",
    map: "zookeeper-map.ts",
    faulty: "3.9.2",
    repaired: "3.9.3",
    caveat: "In this trace the follower logs one transaction twice. Its clients see no difference.",
  },
} satisfies PublishedBug;
