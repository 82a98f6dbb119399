/** ZooKeeper: a follower writes the new epoch before that epoch's history. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4643",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "Committed transactions are truncated after a follower crashes while it is joining a leader",
  cause:
    "A follower writes a new leader's epoch (term) to disk before that leader's history (log), so after a crash between the two writes the follower can win an election with an incomplete log.",
  repair: "A follower must write the new leader's history to disk before it writes the new epoch.",
  happened:
    "A follower wrote the new epoch first, and the missing part of the history second. After a crash between the two writes, it restarted with the later epoch and the shorter history. It won the election, and the other servers truncated the transactions that it lacked.",
  inference: null,
  whyNoSymptom:
    "The trace ends before the truncation, because the search stops when a leader lacks a committed transaction.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4643",
    "https://github.com/apache/zookeeper/pull/2028",
    "Ouyang, Huang, Huang, Ma: Multi-grained specifications for distributed system model checking and verification, EuroSys 2025",
  ],
  elsewhere: { steps: 21, seconds: 17 },
  runs: [
    {
      shows: "a server with the new epoch but an incomplete history becomes leader",
      spec: "zookeeper.ts",
      parameters: { version: "pr-1848" },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 16,
      seconds: 2,
    },
    {
      shows: "repaired: a follower writes the history before the epoch",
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
    parameters: { disconnect: 0, restart: 2 },
    caveat:
      "The trace does not tell this ticket from zk-4785, which also reports that the epoch is stored before the history.",
  },
} satisfies PublishedBug;
