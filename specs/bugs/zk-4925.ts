/** ZooKeeper: the in-memory log that a leader sends to followers has a gap. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4925",
  system: "ZooKeeper",
  symptom: "Transactions are missing on several servers after a rolling failure of leaders",
  happened:
    "In 3.9.3 what a follower applied while it was brought up to date was missing in the log that it keeps in memory. When it led, others were sent the transactions before and after the hole.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4925",
    "https://github.com/apache/zookeeper/pull/2266",
  ],

  runs: [
    {
      shows: "the hole reaches the next leader",
      spec: "zookeeper.ts",
      parameters: { requests: 2, disconnect: 3, restart: 0, version: "hole-in-memory" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 23,
      seconds: 15,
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
