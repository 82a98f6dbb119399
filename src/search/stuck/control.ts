import { controlRange } from "../../engine/store/memory.ts";

export const STUCK = controlRange(8, {
  /** 1 if the current sweep has marked a state. */
  hasMarked: 0,
  /** 1 once the sweeps are over, and the short searches have begun. */
  isSwept: 1,
  /** 1 if a state is marked for any step of the protocol, because the spec need not reach a final state. */
  needsOnlyStep: 2,
  /** 1 if every state is known not to be stuck. */
  isDecided: 3,
  /** 1 + the id of the stuck state; 0 if there is none. */
  found: 4,
  /** 1 while the sweep goes from the first state to the last. */
  isForward: 5,
  /** 1 once the short searches have ended. */
  isOver: 6,
  /** The number of states whose short search could not go beyond a limit. */
  excusedCount: 7,
});
