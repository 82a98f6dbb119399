/** Zab, as apache/zookeeper specifies it: a quorum has a transaction, but the leader never commits it. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const calm = { calm: true, election: "coarse" };
const properties = ["LeaderStays", "AllTakePart", "AllDelivered"];

export default {
  id: "zab-wedge",
  system: "Zab",
  kind: "protocol",
  symptom: "Requests are accepted but never answered, although all servers are connected",
  cause:
    "In ZooKeeper's TLA+ spec, a transaction commits only when acknowledged individually, but a joining follower acknowledges the whole log at once, so a transaction can stay uncommitted forever.",
  repair:
    "In the TLA+ spec, every acknowledgement must make the leader commit all transactions that a quorum stores.",
  happened:
    "In ZooKeeper's TLA+ spec, a leader commits a transaction only when a follower acknowledges that specific transaction. Suppose that one follower leaves before it acknowledges a transaction, and another follower joins and receives the transaction as part of the leader's history (its log). A quorum then stores the transaction, but no follower will acknowledge it, so all later transactions are blocked. Model checking that spec does not reveal the bug, because the safety properties still hold and deadlock detection is turned off. The spec has a second problem: a leader without a quorum cannot step down, so every server can end up as a leader without followers.",
  inference:
    "ZooKeeper itself is not affected: its leader sends uncommitted proposals again to a new follower, and steps down when it has no quorum.",
  sources: ["https://github.com/apache/zookeeper/blob/master/zookeeper-specifications/protocol-spec/Zab.tla"],
  runs: [
    {
      shows: "a quorum has a transaction, but the leader cannot commit it",
      spec,
      parameters: { bug: "commit-by-one-acknowledgement" },
      expect: "violated:NothingStuck",
      steps: 16,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows:
        "a transaction that a quorum stores is never committed and applied, even after all faults have stopped",
      spec,
      parameters: { ...calm, bug: "commit-by-one-acknowledgement" },
      properties,
      expect: "violated:AllDelivered",
      steps: 22,
      seconds: 4,
    },
    {
      shows: "if leaders cannot step down, every server ends up as a leader without followers",
      spec,
      parameters: { giveUp: false },
      expect: "deadlock",
      steps: 3,
      seconds: 1,
    },
    {
      shows: "repaired: after every acknowledgement, the leader commits all transactions that a quorum has",
      spec,
      parameters: {},
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
    {
      shows: "repaired: every transaction is eventually delivered",
      spec,
      parameters: calm,
      properties,
      expect: "holds",
      steps: null,
      seconds: 4,
    },
  ],
} satisfies PublishedBug;
