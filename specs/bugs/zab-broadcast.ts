/** Zab: bugs in the proposals and commits that a leader sends to a follower that joins late. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";

export default {
  id: "zab-broadcast",
  system: "Zab",
  symptom: "A follower that joins late receives a proposal or a commit that it does not expect",
  cause:
    "The Zab paper is ambiguous about followers that join late, so a leader may skip a proposal, repeat a proposal, or send the wrong commit.",
  repair:
    "The leader must send a late follower every new proposal and the latest commit, and the follower must ignore duplicate proposals.",
  happened:
    'The paper says that a leader proposes "to the quorum Q". Two details are easy to get wrong. First, Q must include every follower to which the leader has sent its initial history (its log at the start of the epoch). Second, when a follower acknowledges that history, the leader must reply with the id of the latest committed transaction, not with the id that the follower acknowledged. ZooKeeper\'s specification of the protocol had both mistakes, and they were repaired during its review.',
  inference: null,
  sources: [
    "https://github.com/apache/zookeeper/tree/master/zookeeper-specifications",
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows:
        "the leader does not send a proposal to a follower that has not yet acknowledged the initial history",
      spec,
      parameters: { requests: 2, bug: "proposals-to-synced" },
      expect: "violated:NoSurprise",
      steps: 17,
      seconds: 2,
    },
    {
      shows:
        "the leader tells a late follower to commit up to the transaction that the follower acknowledged, not up to the latest committed one",
      spec,
      parameters: { bug: "commit-as-acknowledged" },
      expect: "violated:NoSurprise",
      steps: 16,
      seconds: 2,
    },
    {
      shows:
        "the leader appends and proposes a transaction in separate steps, so a joining follower receives it twice",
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
    },
  ],
} satisfies PublishedBug;
