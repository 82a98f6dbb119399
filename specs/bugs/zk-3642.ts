/** ZooKeeper: a follower keeps a snapshot in memory and never writes it to disk. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-3642",
  system: "ZooKeeper",
  symptom: "A server loses old data after its restart, and keeps the new",
  happened:
    "The leader was lost after a follower had got its snapshot, and before the follower wrote it. The next leader sent only what came after that. The snapshot was never written.",
  inference: null,
  sources: ["https://issues.apache.org/jira/browse/ZOOKEEPER-3642"],
  runs: [
    {
      shows: "a follower has the second transaction, and not the first",
      spec: "zookeeper.ts",
      parameters: { snapshots: true, requests: 2, version: "snapshot-in-memory" },
      expect: "violated:HistoryConsistency",
      steps: 31,
      seconds: 22,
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
