/** openraft: two servers refuse each other's pre-votes. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-1796",
  system: "openraft",
  kind: "protocol",
  symptom: "With pre-vote, a cluster stays without a leader forever",
  cause:
    "The server with the longer log does not adopt the later term of the server that refuses its pre-vote request, so the two servers keep refusing each other.",
  repair: "A server whose pre-vote is refused must adopt the later term in the refusal.",
  happened:
    "Some servers had the longest log, and other servers had the latest term, so each group refused the pre-vote requests of the other group. A refusal carried the latest term, but the server that received the refusal did not adopt that term.",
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
      seconds: 3,
      isSymptom: true,
    },
    {
      shows: "repaired: a server adopts the later term when its pre-vote is refused",
      spec: "raft/reports/or-1796.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 3,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
