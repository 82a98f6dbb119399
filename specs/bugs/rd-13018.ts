/** Redis Cluster: the two announcements of a failover arrive out of order. */
import type { PublishedBug } from "dscheck";

export default {
  id: "rd-13018",
  system: "Redis Cluster",
  symptom: "After a manual failover some nodes see circular replication, and slots without an owner",
  happened:
    "A failover is told by two messages on two links. Who hears the second one first makes the old primary a replica of a node that it takes for its replica, and deletes its slots. The first repair left a way to the same view by a message of an older epoch.",
  inference: "The fields of messages are reduced to master, epoch and slots.",
  sources: [
    "https://github.com/redis/redis/issues/13018",
    "https://github.com/redis/redis/pull/13055",
    "https://github.com/valkey-io/valkey/issues/1015",
  ],
  runs: [
    {
      shows: "circular replication in an observer's view",
      spec: "redis-failover.ts",
      parameters: {},
      expect: "violated:AcyclicReplication",
      steps: 3,
      seconds: 1,
    },
    {
      shows: "the published repair: a message of an older epoch builds the circle all the same",
      spec: "redis-failover.ts",
      parameters: { repair: "takeover" },
      expect: "violated:AcyclicReplication",
      steps: 5,
      seconds: 1,
    },
    {
      shows: "repaired: what is of an older epoch is ignored, also after three failovers",
      spec: "redis-failover.ts",
      parameters: { repair: "takeover-and-epoch", failovers: 3, gossips: 3 },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;
