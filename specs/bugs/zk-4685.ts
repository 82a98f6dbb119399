/** ZooKeeper: a follower acknowledges a transaction before it acknowledges NEWLEADER. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4685",
  system: "ZooKeeper",
  symptom: "A new leader gives up again and again while its followers join",
  happened:
    "The thread that writes the log acknowledges a transaction before the follower has answered NEWLEADER. The leader waits for that answer, takes any other for an error, and gives up.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4685",
    "https://github.com/apache/zookeeper/pull/1993",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 12, seconds: 10 },
  runs: [
    {
      shows: "a transaction is acknowledged before NEWLEADER",
      spec: "zookeeper.ts",
      parameters: { restart: 0, version: "logged-by-thread" },
      properties: ["ExpectedAcks"],
      expect: "violated:ExpectedAcks",
      steps: 11,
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
