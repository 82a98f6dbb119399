/** ZooKeeper: a follower acknowledges NEWLEADER while the proposals are only in memory. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-3911",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A committed transaction is lost when servers crash right after a leader change",
  cause:
    "A follower acknowledges a new leader's transactions before writing them to disk, so a crash of the follower loses them.",
  repair:
    "A follower must write the committed transactions from its new leader to disk before it acknowledges them.",
  happened:
    "A new leader sends its transactions to a follower, followed by a NEWLEADER message. A follower acknowledged NEWLEADER before it had written the new leader's transactions to disk. It wrote them only after the leader had a quorum. A follower that crashed in between lost a transaction that it had acknowledged.",
  inference:
    "The trace does not tell this ticket from zk-4646 and zk-4785. Its steps also lose the transaction in ZooKeeper 3.9.1, which has this ticket's repair.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-3911",
    "https://github.com/apache/zookeeper/pull/1445",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 14, seconds: 42 },
  runs: [
    {
      shows: "the next leader lacks a committed transaction",
      spec: "zookeeper.ts",
      parameters: { version: "unlogged-until-uptodate" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 12,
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
    faulty: "3.6.2",
    repaired: "3.9.3",
  },
} satisfies PublishedBug;
