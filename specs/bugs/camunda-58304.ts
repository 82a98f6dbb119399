/** Camunda: a restart forgets an uncommitted configuration. */
import type { PublishedBug } from "dscheck";

const spec = "raft/reports/camunda-58304.ts";

export default {
  id: "camunda-58304",
  system: "Zeebe",
  kind: "protocol",
  symptom: "After a scale-down and a restart, the last server never becomes leader",
  cause:
    "A server stores a configuration outside its log only at the commit, and starts from that copy, so it waits for the vote of a server that has left.",
  repair:
    "A starting server must apply the latest configuration in its log, even if that one is not committed.",
  happened:
    "When a partition shrank from two replicas to one, the remaining follower often had the final configuration only as an uncommitted entry. If it restarted before it became leader, it went back to a configuration with both replicas, and never found a quorum. The repair reads the log at startup.",
  inference:
    "A crash stands for the departure of the removed server. In the shortest trace, the remaining server is the leader and not a follower, and it goes back to the joint configuration. The model assumes that it recovers when it appends another configuration or learns of the commit, and omits the messages in which Camunda's leader sends configurations apart from the log.",
  sources: [
    "https://github.com/camunda/camunda/issues/55856",
    "https://github.com/camunda/camunda/pull/58304",
  ],
  runs: [
    {
      shows: "the only remaining voter restarts, and needs the vote of the removed server",
      spec,
      parameters: {},
      expect: "violated:Availability",
      steps: 15,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows: "repaired: a starting server applies the latest configuration in its log",
      spec,
      parameters: { fixed: true },
      expect: "holds",
      steps: null,
      seconds: 2,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
