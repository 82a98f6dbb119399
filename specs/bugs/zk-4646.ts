/** ZooKeeper: a follower acknowledges NEWLEADER before its log thread has written the proposals. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4646",
  system: "ZooKeeper",
  symptom: "Committed transactions are lost when servers crash right after a leader change",
  cause:
    "A follower acknowledges its new leader's NEWLEADER message while a background thread (the log thread) is still writing that leader's transactions, so a crash of the follower loses them.",
  repair:
    "A follower must finish writing the committed transactions to disk before it acknowledges NEWLEADER.",
  happened:
    "After the repair of ZOOKEEPER-3911, a follower handed the new leader's transactions to its log thread, and acknowledged NEWLEADER. It did not wait until the thread had written them.",
  inference: null,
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
    },
    {
      shows:
        "repaired: a follower writes the committed transactions to disk before it acknowledges NEWLEADER",
      spec: "zookeeper.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 7,
    },
  ],
} satisfies PublishedBug;
