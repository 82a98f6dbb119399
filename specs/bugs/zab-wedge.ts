/** Zab, as apache/zookeeper specifies it: a quorum has a transaction, but the leader never commits it. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const calm = { calm: true, election: "coarse" };
const properties = ["LeaderStays", "AllTakePart", "AllDelivered"];

export default {
  id: "zab-wedge",
  system: "Zab",
  symptom: "Requests are accepted and never answered, although all servers are connected",
  happened:
    "In ZooKeeper's specification of the protocol a transaction is committed by an acknowledgement of it alone. If one follower leaves before it acknowledges, and another learns the transaction with the initial history, a quorum has it and no acknowledgement is left to come. All later transactions wait behind it. Its safety properties hold, and it is checked without looking for deadlocks. Nor can a server there stop leading without a quorum, so that each may end up leading alone.",
  inference:
    "ZooKeeper itself is not affected: it proposes again to a new follower what is not committed, and a leader without a quorum gives up.",
  sources: ["https://github.com/apache/zookeeper/blob/master/zookeeper-specifications/protocol-spec/Zab.tla"],
  runs: [
    {
      shows: "a transaction that a quorum has is stuck",
      spec,
      parameters: { bug: "commit-by-one-acknowledgement" },
      expect: "violated:NothingStuck",
      steps: 16,
      seconds: 1,
    },
    {
      shows: "it is never delivered, although nothing goes wrong any more",
      spec,
      parameters: { ...calm, bug: "commit-by-one-acknowledgement" },
      properties,
      expect: "violated:AllDelivered",
      steps: 22,
      seconds: 4,
    },
    {
      shows: "every server leads alone",
      spec,
      parameters: { giveUp: false },
      expect: "deadlock",
      steps: 3,
      seconds: 1,
    },
    {
      shows: "repaired: every acknowledgement commits what it can",
      spec,
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
    },
    {
      shows: "repaired: in the end all is delivered",
      spec,
      parameters: calm,
      properties,
      expect: "holds",
      steps: null,
      seconds: 4,
    },
  ],
} satisfies PublishedBug;
