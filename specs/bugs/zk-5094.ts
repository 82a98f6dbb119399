/** ZooKeeper: a follower that loses its leader between TRUNC and NEWLEADER has transactions only in memory. */
import type { PublishedBug } from "dscheck";

const bounds = { files: true, commonHistory: true, leaderAppliesLate: true, disconnect: 2, restart: 0 };

export default {
  id: "zk-5094",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A server's log has a gap after a connection failed while the server was catching up",
  cause:
    "After it has truncated its log, a follower applies committed transactions only in memory, and reports them to its next leader even if it never wrote them to disk.",
  repair: "A follower that loses its leader between TRUNC and NEWLEADER must load its data from disk again.",
  happened:
    "After TRUNC, a follower applies committed transactions in memory, and saves them in a snapshot when NEWLEADER arrives. If the connection fails before NEWLEADER, the follower keeps its memory. The leader then sends only later transactions, so the follower's log gets a gap.",
  inference:
    "In the model, the follower gets TRUNC because the leader has committed the follower's last transaction, but has not yet applied it. ZooKeeper 3.9.6 has shown the failure only under a driver that chooses the order of its threads.",
  whyNoSymptom:
    "The trace ends before later transactions follow the gap, because the search stops when a follower serves clients with incomplete files.",
  sources: ["https://github.com/apache/zookeeper/pull/2459"],
  runs: [
    {
      shows: "a follower serves a committed transaction that is in none of its files",
      spec: "zookeeper.ts",
      parameters: { ...bounds, truncKeepsMemory: true },
      properties: ["HistoryOnDisk"],
      expect: "violated:HistoryOnDisk",
      steps: 24,
      seconds: 6,
    },
    {
      shows: "repaired: a follower that loses its leader after TRUNC loads its files again",
      spec: "zookeeper.ts",
      parameters: bounds,
      expect: "holds",
      steps: null,
      seconds: 9,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
