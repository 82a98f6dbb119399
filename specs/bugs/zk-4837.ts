/** ZooKeeper: TRUNC cuts the log file, but a snapshot keeps the uncommitted transaction. */
import type { PublishedBug } from "dscheck";

const bounds = { files: true, commonHistory: true, disconnect: 2, restart: 0 };

export default {
  id: "zk-4837",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "One server shows data that was never committed, although it has truncated its log",
  cause:
    "The winner of an election takes a snapshot before it has a quorum, so the snapshot can contain an uncommitted transaction that a later truncation of the log does not remove.",
  repair: "After it has truncated its log, a server must not load a snapshot that has later transactions.",
  happened:
    "The ticket reports an ephemeral node that remained after a network failure. The proposed repair makes a server skip the snapshots that are newer than the point at which it has truncated its log.",
  inference:
    "The order of events comes from the model, and only resembles the ticket: the proposed repair addresses the same cause. Unmodified servers of ZooKeeper 3.9.6 show the failure without dscheck. The model's repair removes the later transactions from the snapshot, instead of loading an older snapshot.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4837",
    "https://github.com/apache/zookeeper/pull/2172",
  ],
  runs: [
    {
      shows:
        "a server wins an election, gets no quorum, and later serves an uncommitted transaction from its snapshot",
      spec: "zookeeper.ts",
      parameters: { ...bounds, truncKeepsSnapshot: true },
      properties: ["CommittedStable"],
      expect: "violated:CommittedStable",
      steps: 19,
      seconds: 4,
      isSymptom: true,
    },
    {
      shows: "repaired: a truncation also removes the transaction from the snapshot",
      spec: "zookeeper.ts",
      parameters: bounds,
      expect: "holds",
      steps: null,
      seconds: 7,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
