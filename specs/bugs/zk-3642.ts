/** ZooKeeper: a follower keeps a snapshot in memory and never writes it to disk. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-3642",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "After a restart, a server has lost older data but still has newer data",
  cause:
    "A follower loses its leader before it writes a received snapshot to disk, and the next leader sends only the transactions after that snapshot.",
  repair:
    "In the model, a follower that loses its leader discards an unwritten snapshot, and reports only the transactions on its disk.",
  happened:
    "A follower received a snapshot, but lost its leader before it wrote the snapshot to disk. The next leader sent only the transactions after the snapshot. So the snapshot was never written.",
  inference: null,
  sources: ["https://issues.apache.org/jira/browse/ZOOKEEPER-3642"],
  runs: [
    {
      shows: "a follower has a later transaction, but lacks an earlier one",
      spec: "zookeeper.ts",
      parameters: { snapshots: true, requests: 2, version: "snapshot-in-memory" },
      expect: "violated:HistoryConsistency",
      steps: 31,
      seconds: 14,
      isSymptom: true,
    },
    {
      shows: "repaired: a follower that loses its leader discards an unwritten snapshot",
      spec: "zookeeper.ts",
      parameters: { snapshots: true, requests: 2 },
      expect: "holds",
      steps: null,
      seconds: 12,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
