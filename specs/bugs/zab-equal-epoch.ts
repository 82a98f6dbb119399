/** Zab, as apache/zookeeper specifies it: a follower promises the same epoch twice. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const unnoticed = { lazy: true, election: "free" };

export default {
  id: "zab-equal-epoch",
  system: "Zab",
  symptom: "An epoch has two leaders, who commit different transactions under one number",
  happened:
    "In ZooKeeper's specification of the protocol a follower promises an epoch again if it has promised it before. There both ends of a connection learn at once that it is lost, and then nothing goes wrong. Where each learns it for itself, a leader that waits for promises may count one that was given to another leader of the same epoch.",
  inference:
    "ZooKeeper itself is not affected: it lets such a follower join, and does not count it. The paper promises later epochs alone.",
  sources: [
    "https://github.com/apache/zookeeper/blob/master/zookeeper-specifications/protocol-spec/Zab.tla",
    "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  ],
  runs: [
    {
      shows: "two leaders in one epoch",
      spec,
      parameters: { ...unnoticed, disconnect: 2, equalEpoch: "counted" },
      expect: "violated:Leadership",
      steps: 16,
      seconds: 2,
    },
    {
      shows: "two different transactions are committed at one position",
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
      shows: "as the paper has it, where followers are refused",
      spec,
      parameters: { ...unnoticed, disconnect: 2, equalEpoch: "strict" },
      expect: "holds",
      steps: null,
      seconds: 4,
    },
    {
      shows: "as ZooKeeper has it, where they are not counted",
      spec,
      parameters: { ...unnoticed, disconnect: 2 },
      expect: "holds",
      steps: null,
      seconds: 4,
    },
  ],
} satisfies PublishedBug;
