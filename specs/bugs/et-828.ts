/** etcd 0.4: unresponsive machines stop counting towards the quorum. */
import type { PublishedBug } from "dscheck";

export default {
  id: "et-828",
  system: "etcd",
  symptom: "Writes succeed although half of the servers are down, and two groups of servers accept writes",
  cause:
    "The leader automatically removes unresponsive servers, which shrinks the quorum; in the model, the cluster splits into two groups only if two removals are pending at once.",
  repair:
    "etcd raised the removal delay to 30 minutes and later dropped automatic removal; the model instead allows only one membership change at a time.",
  happened:
    "When a leader had not heard from a server for a few seconds, it removed that server through the log. So the quorum size depended on which servers were reachable. The delay was raised to 30 minutes, and the feature was dropped later.",
  inference:
    "In the model, two groups accept different writes only if two membership changes are pending at once. With one change at a time, dscheck finds no such trace within these bounds. Run 3 ends in a cluster without a leader; the report does not mention this problem.",
  sources: ["https://github.com/etcd-io/etcd/issues/828", "https://github.com/etcd-io/etcd/pull/835"],
  runs: [
    {
      shows: "a write succeeds although half of the servers that the operator added are down",
      spec: "raft-members.ts",
      parameters: {
        nodes: 4,
        does: "add-and-remove",
        pending: "one",
        effective: "commit",
        maxElections: 1,
        entriesMax: 2,
        operator: true,
        started: true,
        crash: 2,
      },
      properties: ["OperatorQuorum"],
      expect: "violated:OperatorQuorum",
      steps: 7,
      seconds: 4,
    },
    {
      shows: "with two membership changes pending, servers apply different entries at the same index",
      spec: "raft-members.ts",
      parameters: { pending: "unlimited", effective: "commit", requests: 2, entriesMax: 2, started: true },
      properties: ["StateMachineSafety"],
      expect: "violated:StateMachineSafety",
      steps: 14,
      seconds: 16,
    },
    {
      shows:
        "with one membership change at a time, the cluster can be left without a leader: a removed leader leaves before the only remaining member learns that the removal is committed",
      spec: "raft-members.ts",
      parameters: {
        pending: "one",
        effective: "commit",
        requests: 2,
        entriesMax: 2,
        started: true,
        askAvailability: true,
      },
      properties: ["Availability"],
      expect: "violated:Availability",
      steps: 16,
      seconds: 15,
    },
    {
      shows: "repaired: with one membership change at a time, the safety properties hold",
      spec: "raft-members.ts",
      parameters: { pending: "one", effective: "commit", requests: 2, entriesMax: 2, started: true },
      expect: "holds",
      steps: null,
      seconds: 13,
    },
  ],
} satisfies PublishedBug;
