/**
 * Zab: the state of a server and the messages (Junqueira, Reed, Serafini: Zab, DSN 2011).
 *
 * This file has only values and pure functions. Fields that only a leader or a follower uses are empty in every other
 * role, so that equivalent servers are equal values.
 */
import type { ModelValue, OrderedId, Value } from "dscheck";
import { List, Map, Record, type RecordOf, Set } from "immutable";

/** A server id. Ids are interchangeable, except in the fast election, where they break ties. */
export type Node = ModelValue<"node"> | OrderedId<"node">;

/**
 * Identifies a transaction by the epoch of the leader that proposed it and a counter that starts at 1. As in ZooKeeper,
 * both are packed into one number, here epoch * 100 + counter. Zxid 0 precedes all transactions.
 */
export type Zxid = number;
const COUNTERS = 100;
/** The maximum number of transactions in one epoch. */
export const COUNTER_MAX = COUNTERS - 1;

/**
 * A transaction is represented by its zxid. Zxids are unique as long as each epoch has one leader, which an invariant
 * checks. In models where an epoch can have two leaders, `by` adds the leader that created the transaction. If one
 * leader may use a zxid twice, `request` adds the number of the client's request; see transactions.ts.
 */
export type Txn = Zxid | Value<{ readonly zxid: Zxid; readonly by: Node; readonly request?: number }>;
/** A list of transactions. Positions count from 1, so position k is `history.get(k - 1)`. */
export type History = List<Txn>;

/** The current epoch and history that a server reports in ACKEPOCH. The leader picks the most recent summary. */
export type Summary = Value<{
  /** The server's `currentEpoch`. */
  readonly epoch: number;
  /** The server's `history`. */
  readonly history: History;
}>;

/**
 * A follower's progress, as its leader sees it: nothing received yet (connected), CEPOCH received (asked), ACKEPOCH
 * received (promised), ACKLD received (synced).
 */
export type Stage = "connected" | "asked" | "promised" | "synced";

export interface ServerFields {
  /** On stable storage: the last epoch that the server promised to follow (f.p in the paper). */
  readonly acceptedEpoch: number;
  /** On stable storage: the last epoch whose initial history the server adopted (f.a in the paper). */
  readonly currentEpoch: number;
  /** On stable storage: the transactions that the server has accepted. */
  readonly history: History;
  /** A looking server has no leader. A server is leading from its election on, even before a quorum follows it. */
  readonly role: "looking" | "following" | "leading";
  /**
   * A looking server is in the election. A leader and its followers pass through the other three phases in this order.
   */
  readonly phase: "election" | "discovery" | "synchronization" | "broadcast";
  /**
   * The number of delivered transactions, which are the first ones of `history`. A restart resets it to 0, and the
   * server delivers them again.
   */
  readonly delivered: number;
  /** Used by followers only: the leader. */
  readonly leader: Node | null;
  /** Used by followers only: how many steps of handling NEWLEADER are done; see the rule `writes`. */
  readonly written: number;
  /** Used by leaders only: the connected followers, each with its progress. */
  readonly followers: Map<Node, Stage>;
  /** Used by leaders only: the followers that are counted so far for the current phase's quorum. */
  readonly counted: Set<Node>;
  /** Used by leaders until they propose an epoch: the highest promised epoch among their own and those in any CEPOCH. */
  readonly heard: number;
  /**
   * Used by leaders in discovery: the most recent history among their own and those in any ACKEPOCH. It is null until
   * the leader proposes an epoch.
   */
  readonly best: Summary | null;
  /** Used by leaders only: how many transactions each follower has acknowledged. */
  readonly acked: Map<Node, number>;
  /** Used by leaders only: how many transactions of `history` the leader has proposed. */
  readonly proposed: number;
}

export type ServerRecord = RecordOf<ServerFields>;

/** Makes the record of a server without extra fields from these values. An omitted field gets its initial value. */
export const Server = Record<ServerFields>(
  {
    acceptedEpoch: 0,
    currentEpoch: 0,
    history: List(),
    role: "looking",
    phase: "election",
    delivered: 0,
    leader: null,
    written: 0,
    followers: Map(),
    counted: Set(),
    heard: 0,
    best: null,
    acked: Map(),
    proposed: 0,
  },
  "Server",
);

interface Header {
  readonly from: Node;
  readonly to: Node;
}

/** The messages, with the paper's names, in the order in which an epoch uses them. */
export type Message =
  | (Header & {
      /** CEPOCH: a follower connects to its leader. NEWEPOCH: the leader proposes an epoch. */
      readonly type: "CEPOCH" | "NEWEPOCH";
      /** In CEPOCH, the last epoch that the follower promised. In NEWEPOCH, the proposed epoch. */
      readonly epoch: number;
    })
  | (Header & {
      /** A follower promises the proposed epoch. */
      readonly type: "ACKEPOCH";
      /** The follower's `currentEpoch`, not the epoch that it promises. */
      readonly epoch: number;
      /** The follower's history. */
      readonly history: History;
      /** Whether the ACKEPOCH counts towards the quorum. By default a repeated promise of an epoch does not. */
      readonly counts: boolean;
    })
  | (Header & {
      /** A leader synchronizes a follower. */
      readonly type: "NEWLEADER";
      /** The leader's epoch. */
      readonly epoch: number;
      /** The epoch's initial history. For a late follower, it also has the leader's later transactions. */
      readonly history: History;
    })
  | (Header & {
      /** ACKLD: a follower acknowledges NEWLEADER. COMMITLD: the leader commits that history. */
      readonly type: "ACKLD" | "COMMITLD";
      /** In ACKLD, the last zxid of that history. In COMMITLD, the zxid up to which the follower delivers. */
      readonly zxid: Zxid;
    })
  | (Header & {
      /** A leader proposes a transaction. */
      readonly type: "PROPOSE";
      /** The proposed transaction. */
      readonly txn: Txn;
    })
  | (Header & {
      /** ACK: a follower acknowledges a proposal. COMMIT: the leader commits it. */
      readonly type: "ACK" | "COMMIT";
      /** The zxid of the transaction. */
      readonly zxid: Zxid;
    });

export type MessageOf<Type extends Message["type"]> = Message & { readonly type: Type };

/** Returns the zxid of the transaction `txn`, which may be a number or an object. */
export const zxidOf = (txn: Txn): Zxid => (typeof txn === "number" ? txn : txn.zxid);
/** Returns the epoch of a zxid. */
export const epochOf = (zxid: Zxid): number => Math.floor(zxid / COUNTERS);
/** Returns the counter of a zxid, which starts at 1 in each epoch. */
export const counterOf = (zxid: Zxid): number => zxid % COUNTERS;
/** Returns the zxid of the first transaction of an epoch. */
export const firstZxid = (epoch: number): Zxid => epoch * COUNTERS + 1;

/** Returns the zxid of the last transaction, or 0 for an empty history. */
export function lastZxid(history: History): Zxid {
  const last = history.last();
  return last === undefined ? 0 : zxidOf(last);
}

/** Returns the 1-based position of a zxid in a history: 0 for zxid 0, and -1 if the history lacks it. */
export function positionOf(history: History, zxid: Zxid): number {
  if (zxid === 0) return 0;
  const at = history.findIndex((txn) => zxidOf(txn) === zxid);
  return at < 0 ? -1 : at + 1;
}

/** Returns whether `zxid` can directly follow `last`: it is the next in the same epoch, or the first of a later one. */
export function isNext(last: Zxid, zxid: Zxid): boolean {
  return counterOf(zxid) === 1 ? epochOf(zxid) > epochOf(last) : zxid === last + 1;
}

/** Returns whether `history` begins with the transactions of `start`. */
export function isPrefix(start: History, history: History): boolean {
  return start.size <= history.size && history.take(start.size).equals(start);
}

/**
 * The field values that all looking servers share. The function `looking` merges them into the server, and so does not
 * read the server's history. The checker can then reuse one cached transition for every history. Building a new record
 * would read the history, and would need a separate cached transition for each history.
 */
const LOOKING = {
  role: "looking",
  phase: "election",
  leader: null,
  written: 0,
  followers: Map<Node, Stage>(),
  counted: Set<Node>(),
  heard: 0,
  best: null,
  acked: Map<Node, number>(),
  proposed: 0,
} as const;

/** Returns the server in the role "looking". It keeps its stable storage and its count of delivered transactions. */
export const looking = (me: ServerRecord): ServerRecord => me.merge(LOOKING);
