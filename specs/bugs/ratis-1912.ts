/** Ratis: no election succeeds after a change that adds too many peers. */
import type { PublishedBug } from "dscheck";

export default {
  id: "ratis-1912",
  system: "Apache Ratis",
  kind: "protocol",
  symptom: "After a membership change begins, elections fail forever",
  cause:
    "Every majority of the new configuration includes a new peer, which gives no vote until a leader has sent it a configuration.",
  repair: "A leader must refuse a change unless the present voters are a majority of the new configuration.",
  happened:
    "The first pull request replaces two of three peers by peers that start with an empty configuration, and reports endless elections. Its author gives the cause: the new configuration has no majority without new peers. The second pull request refuses such changes.",
  inference:
    "We infer that a peer without a configuration refuses every vote. The model replaces one of two voters, and new peers get no entries before the change. Its repair also refuses to grow from one voter to two. It rests on the pull requests, not on the Jira ticket.",
  sources: ["https://github.com/apache/ratis/pull/943", "https://github.com/apache/ratis/pull/954"],
  runs: [
    {
      shows: "the only up-to-date server needs the vote of a new peer",
      spec: "raft/reports/ratis-1912.ts",
      parameters: {},
      properties: ["Availability"],
      expect: "violated:Availability",
      steps: 8,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows: "repaired: a leader refuses a change whose majority needs a new peer",
      spec: "raft/reports/ratis-1912.ts",
      parameters: { fixed: true },
      expect: "holds",
      steps: null,
      seconds: 6,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
