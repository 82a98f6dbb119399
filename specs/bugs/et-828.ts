/** etcd 0.4: unresponsive machines stop counting towards the quorum. */
import type { PublishedBug } from "dscheck";

export default {
  id: "et-828",
  system: "etcd",
  symptom: "Writes succeed although half of the servers are down, and two groups of servers accept writes",
  cause: "The leader automatically removes servers that do not respond, so the quorum shrinks.",
  repair:
    "Automatic removal was delayed and later dropped in etcd, while the model only prevents the split into two groups, by allowing one membership change at a time.",
  happened:
    "When a leader had not heard from a server for a few seconds, it removed that server through the log. So the quorum size depended on which servers were reachable. The delay was raised to 30 minutes, and the feature was dropped later.",
  inference:
    "In the model, two groups of servers accept different writes only if two membership changes are uncommitted at the same time. With one change at a time, dscheck finds no such split within the checked bounds. However, the cluster can then be left without a leader (run 3 with --all); the bug report does not mention that problem.",
  sources: ["https://github.com/etcd-io/etcd/issues/828", "https://github.com/etcd-io/etcd/pull/835"],
  runs: [
    {
      shows:
        "a leader commits a write although half of all current and former members of the cluster are down",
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
        "a removed leader leaves before the last remaining member learns that the removal is committed, so the cluster has no leader; this happens even with one membership change at a time",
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
      shows:
        "repaired: with one membership change at a time, servers never apply different entries at the same index (checked with smaller bounds: 3 servers, no crashes). This run does not check OperatorQuorum, the property that run 1 violates",
      spec: "raft-members.ts",
      parameters: { pending: "one", effective: "commit", requests: 2, entriesMax: 2, started: true },
      expect: "holds",
      steps: null,
      seconds: 13,
    },
  ],
} satisfies PublishedBug;
