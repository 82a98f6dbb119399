/** ZooKeeper and Zab: a server that has promised a later epoch than the leader's can never join. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const parameters = { calm: true, election: "coarse", requests: 0, disconnect: 2 };
const properties = ["LeaderStays", "AllTakePart", "AllDelivered"];

export default {
  id: "zk-2162",
  system: "ZooKeeper",
  symptom: "A server repeatedly joins the leader and immediately leaves again",
  cause:
    "The server has promised to follow an epoch later than the leader's epoch, so the server rejects the leader, but each new election finds the same leader.",
  repair: "The Zab paper has no repair; in the model, a leader steps down when it learns of a later epoch.",
  happened:
    "A server rejects a leader whose epoch is earlier than an epoch that the server has promised. The server then searches for a leader again, and finds the same one. In the report, the leader had lost its data, including its epoch.",
  inference:
    "The model shows the bug without any data loss: a server can become leader twice, and lose its followers each time before they learn its epoch. The Zab paper has no repair, so the model borrows the repair of a similar Raft bug (etcd pull request #5468).",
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
    },
    {
      shows: "repaired: a leader steps down when it learns of a later epoch",
      spec,
      parameters: { ...parameters, yields: true },
      properties,
      expect: "holds",
      steps: null,
      seconds: 3,
    },
  ],
} satisfies PublishedBug;
