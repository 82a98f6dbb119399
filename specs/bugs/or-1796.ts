/** openraft: two servers refuse each other's pre-votes. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-1796",
  system: "openraft",
  symptom: "With pre-vote, a cluster stays without a leader forever",
  cause:
    "One server has the longer log and another has the later term, so they refuse each other's pre-votes, and the server with the earlier term does not adopt the later term from the refusal.",
  repair: "A server whose pre-vote is refused must adopt the later term in the refusal.",
  happened:
    "The servers with the longest log and the servers with the latest term refused each other's pre-votes. A server did not adopt the later term in a refusal.",
  inference:
    "The model has three servers, and one of them is down. The report has six servers in a membership change.",
  sources: [
    "https://github.com/databendlabs/openraft/issues/1796",
    "https://github.com/databendlabs/openraft/pull/1800",
  ],
  runs: [
    {
      shows: "two servers refuse each other's pre-votes",
      spec: "raft/reports/or-1796.ts",
      parameters: {},
      expect: "violated:Availability",
      steps: 12,
      seconds: 6,
    },
    {
      shows: "repaired: a server adopts the later term when its pre-vote is refused",
      spec: "raft/reports/or-1796.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 6,
    },
  ],
} satisfies PublishedBug;
