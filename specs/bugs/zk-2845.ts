/** ZooKeeper: a server reports an older last zxid than its log has. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-2845",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "After a leader change without a restart, one server has data that no other server has",
  cause:
    "In an election, a server reports its last applied transaction instead of its last logged one, so the new leader never tells that server to remove its uncommitted transactions.",
  repair:
    "In an election, a server must report the last transaction in its log, not the last one that it has applied in memory.",
  happened:
    "A server that lost its leader entered the election with its in-memory state, which had only the committed transactions. Its log had more transactions. The next leader sent everything after the last committed transaction, so the follower had both the leader's transactions and its own extra ones.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-2845",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 10, seconds: 12 },
  runs: [
    {
      shows: "a follower keeps a transaction that its leader never had",
      spec: "zookeeper.ts",
      parameters: { restart: 0, version: "claims-memory" },
      properties: ["HistoryConsistency"],
      expect: "violated:HistoryConsistency",
      steps: 15,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: in an election, a server reports the last transaction in its log",
      spec: "zookeeper.ts",
      parameters: { restart: 0 },
      expect: "holds",
      steps: null,
      seconds: 2,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
