/** ZooKeeper: a snapshot is marked as containing transactions that it lacks. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-3104",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A server that received a snapshot lacks a transaction after it restarts",
  cause:
    "The leader queues the message that tells a follower to save a snapshot before creating the snapshot, so the saved snapshot lacks transactions committed in between but claims to have them.",
  repair: "A snapshot must not claim to contain a transaction that is missing from it.",
  happened:
    "The NEWLEADER message tells a follower to write the leader's snapshot to disk. A leader queued this message before it started to create the snapshot. Transactions that were committed between these two steps were missing from the follower's snapshot, but the snapshot was marked as containing them. After a restart, the follower therefore skipped these transactions.",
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
      isSymptom: true,
    },
    {
      shows: "repaired: a snapshot no longer claims to contain transactions that are missing from it",
      spec: "zookeeper.ts",
      parameters: { snapshots: true, requests: 2 },
      expect: "holds",
      steps: null,
      seconds: 12,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
