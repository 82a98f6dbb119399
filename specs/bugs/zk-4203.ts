/** ZooKeeper: a starting leader overwrites its ERROR state with RUNNING. */
import type { PublishedBug } from "dscheck";

export default {
  id: "zk-4203",
  system: "ZooKeeper",
  symptom: "One server can never join the leader, although the other servers work normally",
  cause:
    "On the leader, the thread that accepts connections from followers fails and sets the server's state to ERROR, but the main thread then overwrites that state with RUNNING.",
  repair:
    "The main thread must not set the state to RUNNING after an error, but the pull request for this repair was not merged.",
  happened:
    "On the leader, the thread that accepts connections from followers failed, and set the server's state to ERROR. The main thread, which had just reached a quorum, then overwrote the state with RUNNING.",
  inference: null,
  sources: [
    "https://issues.apache.org/jira/browse/ZOOKEEPER-4203",
    "https://github.com/apache/zookeeper/pull/1596",
  ],
  runs: [
    {
      shows: "the leader is in the state RUNNING, but cannot accept followers",
      spec: "zookeeper-startup.ts",
      parameters: { start: "always" },
      expect: "violated:ErrorSeen",
      steps: 3,
      seconds: 1,
    },
    {
      shows: "repaired: the leader does not overwrite the state ERROR with RUNNING",
      spec: "zookeeper-startup.ts",
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;
