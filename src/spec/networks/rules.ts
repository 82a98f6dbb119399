/**
 * What a network kind is: how it holds the messages of a link, and which faults suit it.
 *
 * A network has a link for each ordered pair of nodes, and a link is a part of the state. The same rules serve messages
 * as values (whoever walks through a model) and as integers (the search). A kind is one file beside this one.
 */

interface CommonRules {
  /** Why messages cannot be lost, or null: then the network can have a budget of losses. */
  readonly lossless: string | null;
  /** Why messages cannot be doubled, or null. */
  readonly unrepeating: string | null;
}

/** Messages that arrive in any order. A link counts how many copies of each are in flight. */
export interface UnorderedRules extends CommonRules {
  readonly order: "none";
  /** Messages stay known, at count 0, when the last copy has been taken: specs that send once ask for them. */
  readonly memoizes: boolean;
  /** The count after sending; 0 before the first time. */
  readonly sent: (count: number) => number;
  /** The count, above 0, after a delivery. */
  readonly taken: (count: number) => number;
}

/** Messages that arrive in the order in which they were sent. A link is a queue. */
export interface FifoRules extends CommonRules {
  readonly order: "fifo";
  /** Whether sending appends a message, which is queued already or not. */
  readonly appends: (isQueued: boolean) => boolean;
}

export type NetworkRules = UnorderedRules | FifoRules;
