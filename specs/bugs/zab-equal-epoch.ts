/** Zab, as apache/zookeeper specifies it: a follower promises the same epoch twice. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const unnoticed = { lazy: true, election: "free" };

export default {
  id: "zab-equal-epoch",
  system: "Zab",
  kind: "protocol",
  symptom: "One epoch has two leaders, and they commit different transactions with the same id",
  cause:
    "In ZooKeeper's TLA+ spec, a follower can promise to follow two leaders in one epoch (like voting twice in one Raft term), so both leaders can count that follower towards their quorums.",
  repair:
    "A follower must promise to follow at most one leader per epoch (as in the Zab paper), or a leader must not count a repeated promise towards its quorum (as in ZooKeeper's code).",
  happened:
    "In Zab, a follower's promise for an epoch is like a vote in a Raft term. ZooKeeper's TLA+ spec lets a follower make a second promise for the same epoch. That spec is safe only because both ends of a connection notice a disconnect at the same moment. If each end notices the disconnect separately, two leaders of the same epoch can both count the same follower.",
  inference:
    "ZooKeeper's code does not have this bug: a follower that has already promised to follow the proposed epoch may join the leader, but does not count towards the leader's quorum. The Zab paper does not have the bug either: there, each promise of a follower must be for a later epoch than its previous promise.",
  whyNoSymptom:
    "The trace ends at two leaders of one epoch, because the search for their different commits takes a minute; it is run 2 with --all.",
  sources: [
    "https://github.com/apache/zookeeper/blob/master/zookeeper-specifications/protocol-spec/Zab.tla",
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows:
        "a follower promises to follow two leaders in the same epoch, and both leaders count it towards their quorums",
      spec,
      parameters: { ...unnoticed, disconnect: 2, equalEpoch: "counted" },
      expect: "violated:Leadership",
      steps: 16,
      seconds: 2,
    },
    {
      shows: "two different transactions are committed at the same position",
      spec,
      parameters: {
        ...unnoticed,
        requests: 2,
        disconnect: 3,
        equalEpoch: "counted",
        unreduced: "payload",
      },
      properties: ["PrefixConsistency"],
      expect: "violated:PrefixConsistency",
      steps: 33,
      seconds: 50,
    },
    {
      shows:
        "repaired: a follower promises to follow at most one leader per epoch, as the Zab paper requires",
      spec,
      parameters: { ...unnoticed, disconnect: 2, equalEpoch: "strict" },
      expect: "holds",
      steps: null,
      seconds: 4,
      isMainRepair: true,
    },
    {
      shows:
        "repaired: a follower's second promise for the same epoch does not count towards a quorum; ZooKeeper's code uses this rule",
      spec,
      parameters: { ...unnoticed, disconnect: 2 },
      expect: "holds",
      steps: null,
      seconds: 4,
    },
  ],
} satisfies PublishedBug;
