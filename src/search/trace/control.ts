import { controlRange } from "../../engine/store/memory.ts";

export const TRACE = controlRange(1, {
  /** The index in `Findings.violations()` of the target, which is the finding whose trace is being built. */
  targetIndex: 0,
  /** The depth at which the target occurs. Marking starts at this level and moves back to the initial states. */
  targetDepth: 1,
});
