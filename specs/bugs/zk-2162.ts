/** ZooKeeper and Zab: a server that has promised a later epoch than the leader's can never join. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const parameters = { calm: true, election: "coarse", requests: 0, disconnect: 2 };
const properties = ["LeaderStays", "AllTakePart", "AllDelivered"];

export default {
  id: "zk-2162",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A server repeatedly joins the leader and immediately leaves again",
  cause:
    "A server rejects the leader because the server has promised to follow a later epoch (term) than the leader's, but every new election finds the same leader.",
  repair:
    "The Zab paper has no repair, so the model makes a leader step down when it learns of a later epoch.",
  happened:
    "A server rejects a leader if the server has already promised to follow a later epoch than the leader's. The server then searches for a leader again, and finds the same leader. In the bug report, the leader had an early epoch because it had lost its data.",
  inference:
    "In the bug report, the leader had lost its data, but the model needs no data loss. Instead, one server becomes leader twice, and each time loses its followers before they learn its new epoch. That server then has a later epoch than all other servers. The Zab paper has no repair, so the model uses the repair of a similar Raft bug (etcd pull request #5468).",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-2162",
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows: "two servers work normally, but the third server can never join them",
      spec,
      parameters,
      properties,
      expect: "violated:AllTakePart",
      steps: 16,
      seconds: 3,
      isSymptom: true,
    },
    {
      shows: "repaired: a leader steps down when it learns of a later epoch",
      spec,
      parameters: { ...parameters, yields: true },
      properties,
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
