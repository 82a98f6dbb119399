import { controlRange } from "../../engine/store/memory.ts";

export const DISK = controlRange(3, {
  /** 1 if the states are on disk, and memory holds only part of a level. */
  onDisk: 0,
  /** The next partition that a worker may claim. */
  partition: 1,
});
