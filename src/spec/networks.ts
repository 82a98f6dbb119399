/**
 * The kinds of network: how a link holds messages, and which faults apply. The same rules serve for messages as values
 * (the stepper) and as integers (the search).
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
  readonly retainsDelivered: boolean;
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

export const NETWORK_KINDS = ["bag", "sent-bag", "set", "sent-set", "fifo", "fifo-no-repeat"] as const;
/** Says in which order, and how often, a network may deliver its messages. */
export type NetworkKind = (typeof NETWORK_KINDS)[number];

/** Counts copies; a delivery takes one. Messages may arrive in any order, late, or never. */
const BAG: UnorderedRules = {
  order: "none",
  retainsDelivered: false,
  sent: (count) => count + 1,
  taken: (count) => count - 1,
  lossless: null,
  unrepeating: null,
};

export const NETWORK_RULES: Readonly<Record<NetworkKind, NetworkRules>> = {
  bag: BAG,
  // A bag that keeps delivered messages with count 0, as the classic Raft specs do to send each message once.
  "sent-bag": { ...BAG, retainsDelivered: true },
  // Sending a message that is already in flight changes nothing. A delivery removes the message.
  set: {
    order: "none",
    retainsDelivered: false,
    sent: () => 1,
    taken: () => 0,
    lossless: null,
    unrepeating: "this kind of network holds at most one copy of a message",
  },
  // Everything ever sent stays deliverable: reordering and duplication without bound.
  "sent-set": {
    order: "none",
    retainsDelivered: true,
    sent: () => 1,
    taken: (count) => count,
    lossless: "any message can already stay undelivered forever",
    unrepeating: "any message can already be delivered repeatedly",
  },
  // One queue for each ordered pair of nodes, like TCP. A message that no action takes blocks those behind it.
  fifo: { order: "fifo", appends: () => true, lossless: null, unrepeating: null },
  // Like fifo, but sending a message that is already queued changes nothing.
  "fifo-no-repeat": {
    order: "fifo",
    appends: (isQueued) => !isQueued,
    lossless: null,
    unrepeating: "this kind of network never queues a message twice",
  },
};
