/** ZooKeeper: a leader that can no longer write its log remains the leader. */
import type { PublishedBug } from "dscheck";

const spec = "zookeeper-disk-error.ts";

export default {
  id: "zk-2247",
  system: "ZooKeeper",
  symptom: "Clients hang after a disk error of the leader, and no other server takes over",
  happened:
    "The thread that writes the leader's log ends at a disk error, and the server stops. The leader goes on to ping its followers, who are content.",
  inference:
    "That a server whose disk is broken for good may be elected again and again, with the repair, too. Requests are served then only if others are elected now and then.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-2247",
    "https://github.com/apache/zookeeper/pull/65",
  ],
  runs: [
    {
      shows: "the leader pings its followers, and serves nobody",
      spec,
      parameters: { watches: false, pings: true },
      expect: "violated:RequestsServed",
      steps: 4,
      seconds: 1,
    },
    {
      shows: "the leader stays, and nothing more happens",
      spec,
      parameters: { watches: false },
      expect: "deadlock",
      steps: 2,
      seconds: 1,
    },
    {
      shows: "with the repair, and a disk that is broken for good: the same server leads again and again",
      spec,
      parameters: { permanent: true },
      expect: "violated:RequestsServed",
      steps: 5,
      seconds: 1,
    },
    {
      shows: "the same, where others lead now and then",
      spec,
      parameters: { permanent: true, turns: true },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
    {
      shows: "repaired: the leader gives up",
      spec,
      parameters: { pings: true },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;
