import { controlRange } from "../../engine/store/memory.ts";

export const BFS = controlRange(0, {
  /** The workers stop the search when the table has this many states; 0 for no limit. */
  statesMax: 0,
  /** The number of states in all levels, including the last level that was begun. */
  storedBefore: 1,
  /** The bounds and budgets that have blocked a step, as bits. */
  boundsHit: 2,
  /** 1 if a table filled up in the middle of a batch. The batch is half stored, so no checkpoint may be taken. */
  isTorn: 3,
  /** 1 if the main thread asks for the variables that keep growing. */
  growthWanted: 4,
  /** The number of workers that have no more work before the next barrier, and will queue no request; see roles.ts. */
  finished: 5,
  /** Changes when a worker that waits for a queue should look again. */
  signals: 6,
});
