/** Redis Cluster: the two announcements of a failover arrive out of order. */
import type { PublishedBug } from "dscheck";

export default {
  id: "rd-13018",
  system: "Redis Cluster",
  symptom: "After a manual failover, some nodes see circular replication and hash slots without an owner",
  cause:
    "The old and the new primary announce a failover on separate links, and if the old primary's announcement reaches a node first, that node applies only half of the change.",
  repair:
    "A node must move the slots to the new primary when the old primary announces the failover, and must ignore messages of an older epoch.",
  happened:
    "The new primary and the old primary each announce a failover on their own link. If the old primary's announcement reaches a third node first, that node deletes the old primary's hash slots, and records each of the two primaries as a replica of the other. After the first repair, a message of an older epoch could still create the same cycle.",
  inference: "In the model, a message has only three fields: master, epoch and slots.",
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
    },
    {
      shows:
        "not enough: after the first published repair, a message of an older epoch still causes circular replication",
      spec: "redis-failover.ts",
      parameters: { repair: "takeover" },
      expect: "violated:AcyclicReplication",
      steps: 5,
      seconds: 1,
    },
    {
      shows: "repaired: nodes also ignore messages of an older epoch (checked with three failovers)",
      spec: "redis-failover.ts",
      parameters: { repair: "takeover-and-epoch", failovers: 3, gossips: 3 },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;
