/** ZooKeeper: a follower receives a COMMIT and cannot find its proposal. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4394",
  system: "ZooKeeper",
  symptom: "A joining server exits with a NullPointerException",
  cause:
    "A joining follower hands its pending proposals to the log thread too early, so it cannot find the proposal when a COMMIT arrives.",
  repair:
    "A joining follower must keep each uncommitted proposal until it receives the matching COMMIT or UPTODATE.",
  happened:
    "A follower hands the proposals from its new leader to the log thread. If a COMMIT for one of them arrives before UPTODATE, the follower searches for the proposal and does not find it.",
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
    },
    {
      shows: "repaired: a joining follower keeps its uncommitted proposals",
      spec: "zookeeper.ts",
      parameters: { restart: 0 },
      expect: "holds",
      steps: null,
      seconds: 2,
    },
  ],
} satisfies PublishedBug;
