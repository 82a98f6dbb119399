/**
 * The rules of a kind of network: how a link holds messages, and which faults apply. Each kind has a file in this
 * folder. The same rules serve for messages as values (the stepper) and as integers (the search).
 */

interface CommonRules {
  /** Why the fault `loss` would have no effect; null if it applies. */
  readonly lossless: string | null;
  /** Why the fault `duplication` would have no effect; null if it applies. */
  readonly unrepeating: string | null;
}

/** Messages that arrive in any order. A link counts how many copies of each are in flight. */
export interface UnorderedRules extends CommonRules {
  readonly order: "none";
  /** Whether a message stays on the link, with count 0, after its last copy is delivered. `sendOnce` then sees it. */
  readonly memoizes: boolean;
  /** Returns the count after a send. `count` is 0 for a new message. */
  readonly sent: (count: number) => number;
  /** Returns the count after a delivery. `count` is above 0. */
  readonly taken: (count: number) => number;
}

/** Messages that arrive in the order in which they were sent. A link is a queue. */
export interface FifoRules extends CommonRules {
  readonly order: "fifo";
  /** Returns whether a send appends the message, given whether it is already queued. */
  readonly appends: (isQueued: boolean) => boolean;
}

export type NetworkRules = UnorderedRules | FifoRules;
