import { controlRange } from "../../../engine/store/memory.ts";

export const REDUCE = controlRange(7, {
  /** A value of ROUNDS, once a reduced search has begun. The report needs it even if the worker is terminated. */
  rounds: 0,
  /** 1 + the ordinal of a handler that answers a broadcast with a broadcast; 0 if none has. See all-to-all.ts. */
  relay: 1,
});

export const ROUNDS = { applied: 1, absent: 2 } as const;
