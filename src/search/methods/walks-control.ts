import { controlRange } from "../../engine/store/memory.ts";

export const WALKS = controlRange(6, {
  /** The number of walks that the workers have claimed in this batch. */
  claimed: 0,
  /** 1 once the workers must claim no more walks. */
  isClosed: 1,
  /** 1 + the number, within the batch, of the first walk that has failed; 0 if none has. */
  failed: 2,
  /** With a budget: the states of the ended walks, plus those of a walk of full length for each running walk. */
  reserved: 3,
  /** The workers from this number on must leave, because memory is scarce; 0 if all may stay. */
  workersKept: 7,
});
