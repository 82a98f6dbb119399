/** ZooKeeper: a joining follower crashes after it has written the epoch, but before it has written the history. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4785",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A transaction is lost while a follower is catching up with a new leader",
  cause:
    "A follower writes the new epoch and the leader's history in separate threads, so a crash can leave the epoch on disk without the history.",
  repair:
    "A follower must write the new leader's history to disk before it writes the epoch and acknowledges NEWLEADER.",
  happened:
    "A joining follower wrote the new leader's epoch (term) and history (log) in separate threads. Depending on thread timing, the epoch could reach the disk before the history. The repair in ZooKeeper writes the history first.",
  inference:
    "The trace has the same actions as that of zk-4646, so it does not tell the two tickets apart. In both traces, the follower has acknowledged NEWLEADER when it crashes.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4785",
    "https://github.com/apache/zookeeper/pull/2111",
  ],
  runs: [
    {
      shows: "a follower crashes before it has written the history, and a committed transaction is lost",
      spec: "zookeeper.ts",
      parameters: { version: "logged-by-thread" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 14,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows:
        "repaired: a follower writes the history first, then writes the epoch, and then acknowledges NEWLEADER",
      spec: "zookeeper.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 4,
      isMainRepair: true,
    },
  ],
  releases: {
    directory: "zookeeper",
    map: "zookeeper-map.ts",
    faulty: "3.9.1",
    repaired: "3.9.2",
  },
} satisfies PublishedBug;
