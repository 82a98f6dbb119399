/** Zab, as apache/zookeeper specifies it: a follower promises the same epoch twice. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const unnoticed = { lazy: true, election: "free" };

export default {
  id: "zab-equal-epoch",
  system: "Zab",
  symptom: "One epoch has two leaders, and they commit different transactions with the same id",
  cause:
    "In ZooKeeper's TLA+ spec, a follower can promise the same epoch to two leaders, like voting twice in one Raft term; if a leader notices a disconnect late, both leaders count the promise.",
  repair:
    "A follower must promise each epoch only once (as in the Zab paper), or the leader must not count a repeated promise (as in ZooKeeper's code).",
  happened:
    "In ZooKeeper's specification of the protocol, a follower can promise an epoch that it has already promised. This is safe in that specification, because both ends of a connection notice a disconnect at the same moment. If each end notices it separately, a leader can count the promise of a follower that has already promised the same epoch to another leader.",
  inference:
    "ZooKeeper itself is not affected: it lets such a follower join, but does not count its promise. In the paper, a follower promises only strictly later epochs.",
  sources: [
    "https://github.com/apache/zookeeper/blob/master/zookeeper-specifications/protocol-spec/Zab.tla",
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows: "a leader counts a repeated promise, and one epoch has two leaders",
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
      shows: "repaired: a follower promises only strictly later epochs, as in the Zab paper",
      spec,
      parameters: { ...unnoticed, disconnect: 2, equalEpoch: "strict" },
      expect: "holds",
      steps: null,
      seconds: 4,
    },
    {
      shows: "repaired: the leader does not count a repeated promise, as in ZooKeeper's code",
      spec,
      parameters: { ...unnoticed, disconnect: 2 },
      expect: "holds",
      steps: null,
      seconds: 4,
    },
  ],
} satisfies PublishedBug;
