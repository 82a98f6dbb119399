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
export type History = List<Txn>;

/** The current epoch and history that a server reports in ACKEPOCH. The leader picks the most recent summary. */
export type Summary = Value<{ readonly epoch: number; readonly history: History }>;

/**
 * A follower's progress, as its leader sees it: nothing received yet (connected), CEPOCH received (asked), ACKEPOCH
 * received (promised), ACKLD received (synced).
 */
export type Stage = "connected" | "asked" | "promised" | "synced";

export interface ServerFields {
  // On stable storage: the last epoch that the server promised to follow (f.p in the paper).
  readonly acceptedEpoch: number;
  // On stable storage: the last epoch whose initial history the server adopted (f.a), and its accepted transactions.
  readonly currentEpoch: number;
  readonly history: History;
  // Volatile.
  readonly role: "looking" | "following" | "leading";
  readonly phase: "election" | "discovery" | "synchronization" | "broadcast";
  /** The number of delivered transactions. A restart resets it to 0, and the server delivers them again. */
  readonly delivered: number;
  // Used by followers only: the leader, and how many steps of handling NEWLEADER are done (see `Rules.writes`).
  readonly leader: Node | null;
  readonly written: number;
  // Used by leaders only: the connected followers, and the servers counted so far for the current phase's quorum.
  readonly followers: Map<Node, Stage>;
  readonly counted: Set<Node>;
  // Used by leaders in discovery: the highest epoch in any CEPOCH, and the most recent history in any ACKEPOCH.
  readonly heard: number;
  readonly best: Summary | null;
  // Used by leaders only: how many transactions each follower has acknowledged, and how many the leader has proposed.
  readonly acked: Map<Node, number>;
  readonly proposed: number;
}

export type ServerRecord = RecordOf<ServerFields>;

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
  // Discovery: the follower's last promised epoch, the leader's proposed epoch, and the follower's promise.
  | (Header & { readonly type: "CEPOCH" | "NEWEPOCH"; readonly epoch: number })
  | (Header & {
      readonly type: "ACKEPOCH";
      readonly epoch: number;
      readonly history: History;
      /**
       * Whether the ACKEPOCH counts towards the quorum. By default a repeated promise of an epoch does not.
       */
      readonly counts: boolean;
    })
  // Synchronization: the epoch's initial history, the follower's acknowledgement, and the commit of that history.
  | (Header & { readonly type: "NEWLEADER"; readonly epoch: number; readonly history: History })
  | (Header & { readonly type: "ACKLD" | "COMMITLD"; readonly zxid: Zxid })
  // Broadcast.
  | (Header & { readonly type: "PROPOSE"; readonly txn: Txn })
  | (Header & { readonly type: "ACK" | "COMMIT"; readonly zxid: Zxid });

export type MessageOf<Type extends Message["type"]> = Message & { readonly type: Type };

export const zxidOf = (txn: Txn): Zxid => (typeof txn === "number" ? txn : txn.zxid);
export const epochOf = (zxid: Zxid): number => Math.floor(zxid / COUNTERS);
export const counterOf = (zxid: Zxid): number => zxid % COUNTERS;
export const firstZxid = (epoch: number): Zxid => epoch * COUNTERS + 1;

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
