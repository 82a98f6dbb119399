/** ZooKeeper: sync() is not a quorum operation. */
import type { PublishedBug } from "dscheck";

const spec = "zab/reports/zk-1675.ts";
const lateAck = { nodes: 5, requests: 3, lateAck: true };

export default {
  id: "zk-1675",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A read after sync() returns an old value after a leader change",
  cause:
    "A leader without open proposals answers sync() without asking a quorum, although another leader may already have committed later transactions.",
  repair:
    "A leader must answer sync() only after a quorum has acknowledged a proposal that it sent after the call.",
  happened:
    "ZooKeeper's documentation says that a read after sync() can be stale while two servers take themselves for the leader. It calls this unlikely, and names a write before the read as the remedy. An open pull request has a test with such a read at a deposed leader. It sends a new proposal for sync(), but only if no proposal is open.",
  inference:
    "The model follows the documentation and the pull request, not the text of the ticket. Its client is connected to the leader, and a transaction stands for the new proposal. The repair is the documented remedy. The failure of the pull request's rule with five servers is our result in the model, and was not tried on its code. The searches with five servers start after 36 given steps.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-1675",
    "https://github.com/apache/zookeeper/pull/2069",
    "https://github.com/apache/zookeeper/blob/master/zookeeper-website/app/pages/_docs/docs/_mdx/miscellaneous/internals.mdx",
  ],
  runs: [
    {
      shows: "a deposed leader answers sync(), and lacks a transaction that a client has read",
      spec,
      parameters: {},
      expect: "violated:SyncIsFresh",
      steps: 21,
      seconds: 3,
      isSymptom: true,
    },
    {
      shows: "repaired: sync() waits for a proposal that is sent after the call",
      spec,
      parameters: { waitsFor: "new" },
      expect: "holds",
      steps: null,
      seconds: 5,
      isMainRepair: true,
    },
    {
      shows:
        "with five servers, an open proposal does not suffice, because its ACKs can be older than the call",
      spec,
      parameters: { ...lateAck, waitsFor: "open-or-new" },
      properties: ["SyncIsFresh"],
      expect: "violated:SyncIsFresh",
      steps: 7,
      seconds: 3,
    },
    {
      shows: "repaired: with five servers, sync() waits for a new proposal even if one is open",
      spec,
      parameters: { ...lateAck, waitsFor: "new" },
      properties: ["SyncIsFresh"],
      expect: "holds",
      steps: null,
      seconds: 25,
    },
  ],
} satisfies PublishedBug;
