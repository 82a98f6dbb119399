/** ZooKeeper: a snapshot is marked as containing transactions that it lacks. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-3104",
  system: "ZooKeeper",
  symptom: "A server that received a snapshot lacks a transaction after it restarts",
  cause:
    "The leader queues the NEWLEADER message, which tells a follower to save a snapshot, before it has created that snapshot; the saved snapshot then claims to contain transactions that are missing from it.",
  repair: "A snapshot must not claim to contain a transaction that is missing from it.",
  happened:
    "A leader queued NEWLEADER, which tells the follower to write the snapshot, before it had started to create that snapshot. Transactions that were committed in between reached the follower later, but the snapshot was marked as containing them. After a restart, the follower skipped these transactions.",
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
      shows: "repaired: a snapshot no longer claims to contain transactions that are missing from it",
      spec: "zookeeper.ts",
      parameters: { snapshots: true, requests: 2 },
      expect: "holds",
      steps: null,
      seconds: 12,
    },
  ],
} satisfies PublishedBug;
