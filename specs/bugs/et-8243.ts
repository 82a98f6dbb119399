/** etcd with pre-vote: two servers need each other's pre-vote, and neither gets it. */
import type { PublishedBug } from "dscheck";

const spec = "etcd-pre-vote.ts";

export default {
  id: "et-8243",
  system: "etcd",
  kind: "automaton",
  symptom: "Two of three servers are up, but they never elect a leader",
  cause:
    "The server with the earlier term puts that term in its pre-vote requests and responses, so the other running server discards these messages as stale.",
  repair: "A pre-vote response must carry the term of the request, not the term of the responding server.",
  happened:
    "A server returned from a partition with an earlier term, and the leader failed. The returned server's pre-vote requests and responses carried that earlier term, so the other remaining server ignored them.",
  inference: null,
  sources: ["https://github.com/etcd-io/etcd/issues/8243", "https://github.com/etcd-io/etcd/pull/8288"],
  runs: [
    {
      shows: "two servers request pre-votes forever, and no pre-vote is ever counted",
      spec,
      parameters: { answers: "own-term", refuses: false },
      expect: "violated:LeaderElected",
      steps: 5,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a pre-vote response carries the term of the request",
      spec,
      parameters: { refuses: false },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
