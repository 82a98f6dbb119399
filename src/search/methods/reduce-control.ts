import { controlRange } from "../../engine/store/memory.ts";

/** The report needs these facts even if the workers had to be terminated. */
export const REDUCE = controlRange(7, {
  /** 1 once a reduced search has begun. */
  hasBegun: 0,
  /** 1 if that search applies `m.rounds`. */
  hasRounds: 1,
  /** 1 + the ordinal of a handler that answers a broadcast with a broadcast; 0 if none has. See all-to-all.ts. */
  relay: 2,
  // These connect the two workers (reduce/rounds/apart/second-worker.ts). The first word is 0 until the second worker is ready.
  testerThread: 3,
  testsPassed: 4,
  testsFailed: 5,
  isTesterDismissed: 6,
  /** 1 + `PathCounts.completeSpends`, for the progress. The search by paths has no tester, so it can use that word. */
  spendCount: 4,
});
