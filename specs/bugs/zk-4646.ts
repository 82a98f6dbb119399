/** ZooKeeper: a follower acknowledges NEWLEADER before its log thread has written the proposals. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4646",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "Committed transactions are lost when servers crash right after a leader change",
  cause:
    "A follower acknowledges a new leader's transactions while a background thread is still writing them to disk, so a crash of the follower loses them.",
  repair:
    "A follower must finish writing the committed transactions from its new leader to disk before it acknowledges them.",
  happened:
    "This bug remained after the repair of a similar bug, ZOOKEEPER-3911. A follower passed the new leader's transactions to the thread that writes its log, and immediately acknowledged the leader's NEWLEADER message, which follows those transactions. The follower did not wait until the transactions were on disk.",
  inference:
    "The trace has the same actions as that of zk-4785, so it does not tell the two tickets apart. The two versions in the model differ only in whether the follower queues the transactions before or after it writes the epoch.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4646",
    "https://github.com/apache/zookeeper/pull/1993",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 21, seconds: 109 },
  runs: [
    {
      shows:
        "a follower acknowledges NEWLEADER, and crashes before its log thread has written the transactions",
      spec: "zookeeper.ts",
      parameters: { version: "pr-1930" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 14,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows:
        "repaired: a follower writes the committed transactions to disk before it acknowledges NEWLEADER",
      spec: "zookeeper.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 4,
      isMainRepair: true,
    },
  ],
  releases: {
    directory: "zookeeper",
    map: "zookeeper-map.ts",
    faulty: "3.9.1",
    repaired: "3.9.2",
  },
} satisfies PublishedBug;
