/** etcd with pre-vote: two servers need each other's pre-vote, and neither gets it. */
import type { PublishedBug } from "dscheck";

const spec = "etcd-pre-vote.ts";

export default {
  id: "et-8243",
  system: "etcd",
  symptom: "Two of three servers run, and elect no leader",
  happened:
    "One was back from a partition, with an early term, when the leader failed. The other ignored what it asked, and what it answered, because both had that term.",
  inference: null,
  sources: ["https://github.com/etcd-io/etcd/issues/8243", "https://github.com/etcd-io/etcd/pull/8288"],
  runs: [
    {
      shows: "pre-votes are asked for again and again, and never count",
      spec,
      parameters: { answers: "own-term", refuses: false },
      expect: "violated:LeaderElected",
      steps: 5,
      seconds: 1,
    },
    {
      shows: "repaired: an answer has the term that it was asked for",
      spec,
      parameters: { refuses: false },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;
