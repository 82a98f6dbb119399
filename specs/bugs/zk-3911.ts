/** ZooKeeper: a follower acknowledges NEWLEADER while the proposals are only in memory. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-3911",
  system: "ZooKeeper",
  symptom: "A committed transaction is lost when servers crash right after a leader change",
  happened:
    "A follower answered its new leader before it had written what it was sent; that was written when the leader had a quorum. Who crashed in between had answered for a transaction that it did not have.",
  inference: null,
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
