/** ZooKeeper: a snapshot is marked as containing transactions that it lacks. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-3104",
  system: "ZooKeeper",
  symptom: "A transaction is missing on a server that was sent a snapshot, after its restart",
  happened:
    "A leader told a follower to write the snapshot that it sends before it had begun to make it. What was committed meanwhile came later, and the snapshot was marked as having it. After a restart the follower passed over it.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-3104",
    "https://github.com/apache/zookeeper/pull/685",
  ],
  runs: [
    {
      shows: "the next leader lacks a committed transaction",
      spec: "zookeeper.ts",
      parameters: { snapshots: true, requests: 2, version: "newleader-too-early" },
      expect: "violated:LeaderCompleteness",
      steps: 25,
      seconds: 12,
    },
    {
      shows: "repaired",
      spec: "zookeeper.ts",
      parameters: { snapshots: true, requests: 2 },
      expect: "holds",
      steps: null,
      seconds: 12,
    },
  ],
} satisfies PublishedBug;
