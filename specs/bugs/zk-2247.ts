/** ZooKeeper: a leader that can no longer write its log remains the leader. */
import type { PublishedBug } from "dscheck";

const spec = "zookeeper-disk-error.ts";

export default {
  id: "zk-2247",
  system: "ZooKeeper",
  symptom: "Clients hang after the leader has a disk error, and no other server takes over",
  cause:
    "A disk error stops the leader's log thread, but the leader keeps pinging its followers, so they never start an election.",
  repair: "The leader must step down when its log thread fails.",
  happened:
    "A disk error ends the thread that writes the leader's log, and the server stops handling requests. The leader continues to ping its followers, so they do not start an election.",
  inference:
    "The model shows a problem that remains even if a leader steps down after a disk error: a server whose disk has failed permanently can be elected again every time. Requests are then served only if a server with a working disk sometimes wins an election.",
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-2247",
    "https://github.com/apache/zookeeper/pull/65",
  ],
  runs: [
    {
      shows: "the leader keeps pinging its followers, but serves no requests",
      spec,
      parameters: { watches: false, pings: true },
      expect: "violated:RequestsServed",
      steps: 4,
      seconds: 1,
    },
    {
      shows:
        "in a model without pings, a leader with a disk error never steps down, and the system deadlocks",
      spec,
      parameters: { watches: false },
      expect: "deadlock",
      steps: 2,
      seconds: 1,
    },
    {
      shows:
        "incomplete repair: a leader steps down after a disk error, but a server whose disk has failed permanently wins every election",
      spec,
      parameters: { permanent: true },
      expect: "violated:RequestsServed",
      steps: 5,
      seconds: 1,
    },
    {
      shows:
        "repaired: even if one server's disk has failed permanently, requests are served as long as another server sometimes wins an election",
      spec,
      parameters: { permanent: true, turns: true },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
    {
      shows: "repaired: the leader steps down after a disk error",
      spec,
      parameters: { pings: true },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;
