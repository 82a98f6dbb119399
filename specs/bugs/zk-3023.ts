/** ZooKeeper: a follower serves clients before it has applied the transactions from its new leader. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-3023",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A client reads old data from a server that has just joined",
  cause:
    "A follower starts to serve clients while a separate thread is still applying the transactions from its new leader.",
  repair:
    "A joining follower must apply the committed transactions from its new leader before it acknowledges them.",
  happened:
    "A follower applies the transactions from its new leader in a separate thread. It accepts client requests before that thread has finished. With the repair, the follower first applies the transactions, and only then acknowledges NEWLEADER, the message that the leader sends after them.",
  inference:
    "The bug report describes a test that sometimes failed because a follower's last transaction differed from the leader's. The model checks a related property: a follower that serves clients must have applied all transactions that the leader had at the start of its epoch (Zab's name for a term).",
  whyNoSymptom:
    "The trace ends when a follower with old data starts to serve, because the model has no reads.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-3023",
    "https://github.com/apache/zookeeper/pull/1848",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 13, seconds: 11 },
  runs: [
    {
      shows: "a follower serves clients before it has applied the committed transactions",
      spec: "zookeeper.ts",
      parameters: { restart: 0, version: "logged-by-thread" },
      properties: ["ServesInitialHistory"],
      expect: "violated:ServesInitialHistory",
      steps: 13,
      seconds: 1,
    },
    {
      shows: "repaired: a follower applies the committed transactions before it acknowledges NEWLEADER",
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
  },
} satisfies PublishedBug;
