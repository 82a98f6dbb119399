/**
 * The messages between the thread that tests shortcuts and the main thread, which runs the extra threads. They use a
 * BroadcastChannel, because the testing thread can read it without returning to its event loop.
 */
import type { LimitedResult, SearchTask } from "./limited-search.ts";

export const STATUS = { free: 0, taken: 1, answered: 2 } as const;

/** A search that the test will probably need. */
export interface AnticipatedSearch {
  readonly task: SearchTask;
  /** One word of shared memory, with a STATUS. */
  readonly status: Int32Array;
}

export interface ShortcutSearchReply {
  readonly task: SearchTask;
  /** Null if the testing thread must run the search itself. */
  readonly result: LimitedResult | null;
}

/** Returns whether the caller may run the search. It pairs with the same call in the other thread: only one succeeds. */
export function take({ status }: AnticipatedSearch): boolean {
  return Atomics.compareExchange(status, 0, STATUS.free, STATUS.taken) === STATUS.free;
}
