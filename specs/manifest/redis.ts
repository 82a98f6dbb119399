/** Recorded checks of the Redis models. */
import type { RecordedCheck } from "dscheck";

export const redisChecks: readonly RecordedCheck[] = [
  {
    spec: "redis-failover.ts",
    parameters: { repair: "takeover-and-epoch" },
    counts: { distinct: 32, generated: 63, depth: 6 },
    origin: "reference",
    source: "dscheck 0.1.0; cross-checked on smaller models by a simple search without caches",
  },
  {
    spec: "redis-link.ts",
    parameters: { frees: true, separate: true },
    counts: { distinct: 45, generated: 99, depth: 8 },
    origin: "reference",
    source: "dscheck 0.1.0; cross-checked on smaller models by a simple search without caches",
  },
];
