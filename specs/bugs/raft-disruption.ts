/** Raft without pre-vote: a server that keeps disconnecting and returning deposes one leader after another. */
import type { PublishedBug } from "dscheck";

const spec = "raft-disruption.ts";

export default {
  id: "raft-disruption",
  system: "Raft",
  kind: "automaton",
  symptom: "With one unreliable connection, a cluster changes its leader constantly and commits nothing",
  cause:
    "A disconnected server times out and increases its term, and that later term forces the leader to step down when the server reconnects.",
  repair: "With pre-vote, a server increases its term only if it could win the election.",
  happened:
    "A server that does not hear from the leader times out and increases its term. When the later term reaches the other servers, the leader must step down. Cloudflare's etcd cluster had no stable leader for hours when a switch partly failed.",
  inference:
    "In Cloudflare's outage, one connection stayed broken. In the model, one server repeatedly loses all its connections and then reconnects. In both cases, the server's later term forces the leader to step down.",
  sources: [
    "Ongaro: Consensus: bridging theory and practice, 2014, section 9.6",
    "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/",
    "https://decentralizedthoughts.github.io/2020-12-12-raft-liveness-full-omission/",
  ],
  runs: [
    {
      shows: "each leader is forced to step down before it commits an entry",
      spec,
      parameters: { preVote: false },
      expect: "violated:Committed",
      steps: 4,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows:
        "without pre-vote, an entry is still committed if the connection is sometimes stable for long enough",
      spec,
      parameters: { preVote: false, steady: true },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
    {
      shows: "repaired: with pre-vote, the disconnected server does not increase its term",
      spec,
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
