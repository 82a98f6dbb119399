/** Redis Cluster: a link that is dead in one direction. */
import type { PublishedBug } from "dscheck";

export default {
  id: "rd-9688",
  system: "Redis Cluster",
  kind: "automaton",
  symptom: "The buffer of a cluster link grows until clients get out-of-memory errors",
  cause:
    "A node's messages no longer reach a peer, but the peer's messages still arrive, so the node considers the link healthy and keeps buffering data for the peer.",
  repair:
    "Redis now closes a link whose buffer exceeds a limit (off by default), which bounds the buffer but does not detect that the link has failed.",
  happened:
    "No messages got through from one node to another, while the opposite direction worked. The sender kept the link open, because any data from the peer counted as a sign of life. The repair closes a link whose buffer exceeds a limit. The limit is off by default.",
  inference: "The model counts time in discrete ticks.",
  whyNoSymptom:
    "The trace ends when the buffer exceeds its limit, because the model has no clients and no memory.",
  sources: ["https://github.com/redis/redis/issues/9688", "https://github.com/redis/redis/pull/9774"],
  runs: [
    {
      shows: "the link's buffer grows beyond its limit",
      spec: "redis-link.ts",
      parameters: {},
      properties: ["BufferBounded"],
      expect: "violated:BufferBounded",
      steps: 5,
      seconds: 1,
    },
    {
      shows: "repaired: a node closes a link whose buffer exceeds the limit",
      spec: "redis-link.ts",
      parameters: { frees: true },
      properties: ["BufferBounded"],
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
    {
      shows:
        "incomplete repair: a node limits the buffer of each link, but still does not detect that a link has failed in one direction",
      spec: "redis-link.ts",
      parameters: { frees: true },
      properties: ["DeadLinkNoticed"],
      expect: "violated:DeadLinkNoticed",
      steps: 4,
      seconds: 1,
    },
    {
      shows: "repaired: a node that tracks each direction separately detects the failed link",
      spec: "redis-link.ts",
      parameters: { frees: true, separate: true },
      expect: "holds",
      steps: null,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;
