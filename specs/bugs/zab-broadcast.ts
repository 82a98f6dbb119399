/** Zab: bugs in the proposals and commits that a leader sends to a follower that joins late. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";

export default {
  id: "zab-broadcast",
  system: "Zab",
  kind: "protocol",
  symptom: "A follower that joins late receives a proposal or a commit that it does not expect",
  cause:
    "The Zab paper is ambiguous about followers that join late, so a leader may skip a proposal, repeat a proposal, or send the wrong commit.",
  repair:
    "The leader must send every new proposal and the latest commit to a follower that joins late, and the follower must ignore duplicate proposals.",
  happened:
    "The Zab paper says that a leader sends its proposals \"to the quorum Q\". Two details are easy to get wrong when a follower joins late. First, the follower must be in Q as soon as the leader has sent it the initial history (the leader's log at the start of the epoch). Second, when the follower acknowledges that history, the leader must tell it to commit up to the latest committed transaction, not just up to the transaction that it acknowledged. ZooKeeper's TLA+ spec of Zab had both mistakes; they were repaired during the review of that spec.",
  inference: null,
  sources: [
    "https://github.com/apache/zookeeper/tree/master/zookeeper-specifications",
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows:
        "the leader has sent its log to a joining follower, but sends that follower no new proposals until the follower acknowledges the log",
      spec,
      parameters: { requests: 2, bug: "proposals-to-synced" },
      expect: "violated:NoSurprise",
      steps: 17,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows:
        "a follower joins late, and the leader tells it to commit only up to the transaction that it acknowledged, although later transactions are already committed",
      spec,
      parameters: { bug: "commit-as-acknowledged" },
      expect: "violated:NoSurprise",
      steps: 16,
      seconds: 2,
    },
    {
      shows:
        "the leader appends a transaction to its log in one step and proposes it in a later step, so a follower that joins between these steps receives the transaction twice",
      spec,
      parameters: { split: true, bug: "repetition-refused" },
      expect: "violated:NoSurprise",
      steps: 15,
      seconds: 1,
    },
    {
      shows: "repaired: a late follower receives every new proposal and the latest commit",
      spec,
      parameters: { requests: 2 },
      expect: "holds",
      steps: null,
      seconds: 2,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
