/** ZooKeeper: a joining follower crashes after it has written the epoch, but before it has written the history. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4785",
  system: "ZooKeeper",
  symptom: "A transaction is lost while a follower is brought up to date",
  happened:
    "The order of what a follower does with a new leader was left to its threads: the epoch was on disk, and what the epoch began with was not. The merged repair writes first.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4785",
    "https://github.com/apache/zookeeper/pull/2111",
  ],

  runs: [
    {
      shows: "a transaction is lost",
      spec: "zookeeper.ts",
      parameters: { version: "logged-by-thread" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 14,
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
