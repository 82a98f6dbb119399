/** Redis Cluster: the two announcements of a failover arrive out of order. */
import type { PublishedBug } from "dscheck";

export default {
  id: "rd-13018",
  system: "Redis Cluster",
  kind: "automaton",
  symptom: "After a manual failover, some nodes see circular replication and hash slots without an owner",
  cause:
    "If the old primary's announcement of a failover reaches a node before the new primary's announcement, that node records both primaries as replicas.",
  repair:
    "A node must give the old primary's hash slots to the new primary when the old primary announces the failover, and must ignore messages with an older epoch (similar to a Raft term).",
  happened:
    "The new primary and the old primary each announce a failover on their own link. If the old primary's announcement reaches a third node first, that node deletes the old primary's hash slots, and records each of the two primaries as a replica of the other (circular replication). Pull request #13055 repaired this case, but a delayed message with an older epoch could still create such a replication cycle.",
  inference:
    "In the model, a message contains only three facts about its sender: its master (the primary that it replicates), its epoch (similar to a Raft term), and whether it owns the hash slots.",
  sources: [
    "https://github.com/redis/redis/issues/13018",
    "https://github.com/redis/redis/pull/13055",
    "https://github.com/valkey-io/valkey/issues/1015",
  ],
  runs: [
    {
      shows:
        "a third node believes that the old and the new primary are replicas of each other (circular replication)",
      spec: "redis-failover.ts",
      parameters: {},
      expect: "violated:AcyclicReplication",
      steps: 3,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows:
        "incomplete repair: with pull request #13055, a delayed message can still make a node believe that two nodes are replicas of each other",
      spec: "redis-failover.ts",
      parameters: { repair: "takeover" },
      expect: "violated:AcyclicReplication",
      steps: 5,
      seconds: 1,
    },
    {
      shows:
        "repaired: nodes move the hash slots to the new primary, and also ignore outdated messages (checked with three failovers)",
      spec: "redis-failover.ts",
      parameters: { repair: "takeover-and-epoch", failovers: 3, gossips: 3 },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
} satisfies PublishedBug;
