/** ZooKeeper: a follower acknowledges a transaction before it acknowledges NEWLEADER. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4685",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A new leader repeatedly steps down while its followers are joining",
  cause:
    "A joining follower can acknowledge a transaction before the leader's NEWLEADER message (the end of catch-up), and the leader treats this order as an error and steps down.",
  repair: "A follower must acknowledge NEWLEADER before it acknowledges any transaction.",
  happened:
    "A follower's log thread acknowledges a transaction before the follower has acknowledged NEWLEADER. A leader that waits for its quorum expects the acknowledgement of NEWLEADER first. It treats any other acknowledgement as an error, does not count that follower, and steps down if it gets no quorum in time. A leader that already has its quorum accepts either order.",
  inference: null,
  whyNoSymptom:
    "The trace ends before the leader steps down, because the search stops at the first acknowledgement that the leader does not expect.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4685",
    "https://github.com/apache/zookeeper/pull/1993",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 12, seconds: 10 },
  runs: [
    {
      shows:
        "a follower acknowledges a transaction before it acknowledges NEWLEADER, while the leader waits for its quorum",
      spec: "zookeeper.ts",
      parameters: { restart: 0, version: "logged-by-thread" },
      properties: ["ExpectedAcks"],
      expect: "violated:ExpectedAcks",
      steps: 12,
      seconds: 1,
    },
    {
      shows: "repaired: a follower acknowledges NEWLEADER before any transaction",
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
    faulty: "3.9.1",
    repaired: "3.9.2",
    caveat:
      "Release 3.9.2 cannot follow, because its log thread gets no transaction before the follower acknowledges NEWLEADER.",
  },
} satisfies PublishedBug;
