/** ZooKeeper: a follower serves clients before it has applied the transactions from its new leader. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-3023",
  system: "ZooKeeper",
  symptom: "A client of a server that has just joined reads old data",
  happened:
    "What a follower was sent by its new leader is applied by a thread of its own. It takes requests before that is done.",
  inference:
    "Published is a test that now and then failed, as the follower's last transaction was not the leader's; here the follower is held against the initial history of its epoch.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-3023",
    "https://github.com/apache/zookeeper/pull/1848",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 13, seconds: 11 },
  runs: [
    {
      shows: "a follower takes requests before it has applied what was committed",
      spec: "zookeeper.ts",
      parameters: { restart: 0, version: "logged-by-thread" },
      properties: ["ServesInitialHistory"],
      expect: "violated:ServesInitialHistory",
      steps: 13,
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
