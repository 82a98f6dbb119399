/** Raft without pre-vote: a server that keeps disconnecting and returning deposes one leader after another. */
import type { PublishedBug } from "dscheck";

const spec = "raft-disruption.ts";

export default {
  id: "raft-disruption",
  system: "Raft",
  symptom: "With one bad connection a cluster has a new leader all the time, and commits nothing",
  happened:
    "A server that does not hear from the leader times out, and its later term deposes the leader as soon as anybody hears of it. Cloudflare's etcd was without a stable leader for hours when a switch failed in part.",
  inference:
    "Here a server loses all its connections for a while, not one of them for good; what its term does to the others is the same.",
  sources: [
    "Ongaro: Consensus: bridging theory and practice, 2014, section 9.6",
    "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/",
    "https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/",
  ],
  runs: [
    {
      shows: "each leader is deposed before it commits an entry",
      spec,
      parameters: { preVote: false },
      expect: "violated:Committed",
      steps: 4,
      seconds: 1,
    },
    {
      shows: "it holds where the server stays connected for long enough now and then",
      spec,
      parameters: { preVote: false, steady: true },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
    {
      shows: "repaired: with pre-vote its term stays what it was",
      spec,
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;
