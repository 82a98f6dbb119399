import { controlRange } from "../../engine/store/memory.ts";

export const TRACE = controlRange(1, {
  /** The target is the finding whose trace is being built. This is its index in `Findings.violations()`. */
  targetIndex: 0,
  /** The depth at which the backward marking of the target starts. */
  targetDepth: 1,
});
