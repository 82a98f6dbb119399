/** Zab, as apache/zookeeper specifies it: a quorum has a transaction, but the leader never commits it. */
import type { PublishedBug } from "dscheck";

const spec = "zab.ts";
const calm = { calm: true, election: "coarse" };
const properties = ["LeaderStays", "AllTakePart", "AllDelivered"];

export default {
  id: "zab-wedge",
  system: "Zab",
  symptom: "Requests are accepted but never answered, although all servers are connected",
  cause:
    "In ZooKeeper's TLA+ spec, the leader commits a transaction only on an acknowledgement of that very transaction, but a joining follower acknowledges only the leader's history as a whole.",
  repair:
    "After every acknowledgement, the leader must commit all transactions that a quorum stores; only the TLA+ spec needs this repair, not ZooKeeper's code.",
  happened:
    "In ZooKeeper's specification of the protocol, a leader commits a transaction only when it receives an acknowledgement of that transaction. Suppose that one follower leaves before it acknowledges, and another follower receives the transaction with the initial history. A quorum then has the transaction, but no acknowledgement will arrive, so all later transactions are blocked. Checking the specification does not reveal this bug, because the safety properties still hold and deadlock detection is turned off. Also, a leader without a quorum cannot step down in that specification, so every server can end up as a leader without followers.",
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
    },
    {
      shows: "the blocked transaction is never delivered, even after all faults have stopped",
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
