import { controlRange } from "../../engine/store/memory.ts";

export const CHECKPOINT = controlRange(4, {
  /** 1 while the checkpoint writer waits for a new savepoint. */
  savepointWanted: 0,
});
