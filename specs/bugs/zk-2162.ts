/** ZooKeeper and Zab: a server that has promised a later epoch than the leader's can never join. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const parameters = { calm: true, election: "coarse", requests: 0, disconnect: 2 };
const properties = ["LeaderStays", "AllTakePart", "AllDelivered"];

export default {
  id: "zk-2162",
  system: "ZooKeeper",
  symptom: "A server joins the leader and leaves it at once, for ever",
  happened:
    "A server refuses a leader whose epoch is earlier than one that it has promised, and looks for a leader again. It finds the same one. In the report the leader had lost its data, and with it the epoch.",
  inference:
    "That this needs no loss of data: a server may lead twice and lose its followers each time before they hear of the epoch. The repair is that of etcd #5468; the protocol as published has none.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-2162",
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows: "two servers broadcast, and the third never takes part",
      spec,
      parameters,
      properties,
      expect: "violated:AllTakePart",
      steps: 16,
      seconds: 3,
    },
    {
      shows: "repaired: a leader that hears of a later epoch gives up",
      spec,
      parameters: { ...parameters, yields: true },
      properties,
      expect: "holds",
      steps: null,
      seconds: 3,
    },
  ],
} satisfies PublishedBug;
