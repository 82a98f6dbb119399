/** ZooKeeper: the in-memory log that a leader sends to followers has a gap. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4925",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "Transactions are missing on several servers after several leaders fail in turn",
  cause:
    "A follower omits transactions from its in-memory log while it catches up, and sends that incomplete log to other servers if it later becomes leader.",
  repair: "While a follower catches up, it must add every applied transaction to its in-memory log.",
  happened:
    "In ZooKeeper 3.9.3, the transactions that a follower applied while it was catching up were missing from its in-memory log. When that server became leader, it sent its followers only the transactions before and after the gap.",
  inference: null,
  whyNoSymptom:
    "The trace ends before the gap reaches further servers, because the search stops when a leader lacks a committed transaction.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4925",
    "https://github.com/apache/zookeeper/pull/2266",
  ],
  runs: [
    {
      shows:
        "a leader's in-memory log has a gap, so a follower that catches up from that log misses a committed transaction; the next leader lacks that transaction",
      spec: "zookeeper.ts",
      parameters: { requests: 2, disconnect: 3, restart: 0, version: "hole-in-memory" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 23,
      seconds: 8,
    },
    {
      shows: "repaired: a follower adds every applied transaction to its in-memory log",
      spec: "zookeeper.ts",
      parameters: { requests: 2, disconnect: 3, restart: 0 },
      expect: "holds",
      steps: null,
      seconds: 20,
      isMainRepair: true,
    },
  ],
  releases: {
    directory: "zookeeper",
    map: "zookeeper-map.ts",
    faulty: "3.9.3",
    repaired: "3.9.6",
  },
} satisfies PublishedBug;
