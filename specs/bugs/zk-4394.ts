/** ZooKeeper: a follower receives a COMMIT and cannot find its proposal. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4394",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A joining server exits with a NullPointerException",
  cause:
    "A joining follower hands its uncommitted proposals to the thread that writes its log, and keeps no copy, so the follower cannot find the matching proposal when a COMMIT arrives.",
  repair:
    "A joining follower must keep each uncommitted proposal until the leader sends either a COMMIT for that proposal or UPTODATE, the message that completes the join.",
  happened:
    "A follower hands the proposals from its new leader to the log thread. If a COMMIT for one of them arrives before the UPTODATE message that completes the join, the follower searches for the proposal and does not find it.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4394",
    "https://github.com/apache/zookeeper/pull/2152",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 20, seconds: 9 },
  runs: [
    {
      shows: "a follower receives a COMMIT, but no longer has the matching proposal",
      spec: "zookeeper.ts",
      parameters: { restart: 0, version: "logged-by-thread" },
      properties: ["ExpectedCommits"],
      expect: "violated:ExpectedCommits",
      steps: 15,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a joining follower keeps its uncommitted proposals",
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
