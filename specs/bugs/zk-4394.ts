/** ZooKeeper: a follower receives a COMMIT and cannot find its proposal. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4394",
  system: "ZooKeeper",
  symptom: "A server that joins exits with a NullPointerException",
  happened:
    "A follower hands the proposals of its new leader to the thread that writes them. If one of them is committed before the follower is told that it is up to date, it looks for the proposal, and finds none.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4394",
    "https://github.com/apache/zookeeper/pull/2152",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 20, seconds: 9 },
  runs: [
    {
      shows: "a commit comes for which the follower has no proposal left",
      spec: "zookeeper.ts",
      parameters: { restart: 0, version: "logged-by-thread" },
      properties: ["ExpectedCommits"],
      expect: "violated:ExpectedCommits",
      steps: 15,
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
