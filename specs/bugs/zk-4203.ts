/** ZooKeeper: a starting leader overwrites its ERROR state with RUNNING. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4203",
  system: "ZooKeeper",
  symptom: "A server cannot join, whatever it tries, while the others work",
  happened:
    "The thread that accepts followers ended, and noted the error in the state of the server. The main thread, which had just got its quorum, set the state to running.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4203",
    "https://github.com/apache/zookeeper/pull/1596",
  ],

  runs: [
    {
      shows: "the leader runs, and accepts nobody",
      spec: "zookeeper-startup.ts",
      parameters: { start: "always" },

      expect: "violated:ErrorSeen",
      steps: 3,
      seconds: 1,
    },
    {
      shows: "repaired: who has failed does not start",
      spec: "zookeeper-startup.ts",
      parameters: {},

      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;
