/**
 * Zab: what a server holds and what servers say to each other (Junqueira, Reed, Serafini: Zab, DSN 2011).
 *
 * Everything here is a value or a pure function of values. Equal situations are equal values: what only a leader or only a
 * follower uses is empty on every other server.
 */
import type { ModelValue, OrderedId, Value } from "dscheck";
import { List, Map, Record, type RecordOf, Set } from "immutable";

/** Interchangeable, but where an election decides by server ids. */
export type Node = ModelValue<"node"> | OrderedId<"node">;

/**
 * Identifies a transaction: the epoch of the leader that proposed it and a counter from 1, as one number of which the last
 * two digits are the counter. ZooKeeper has both in one number, too. 0 is before all transactions.
 */
export type Zxid = number;
const COUNTERS = 100;
/** The most transactions of one epoch. */
export const COUNTER_MAX = COUNTERS - 1;

/**
 * A transaction is its zxid, which tells all that the protocol looks at; that no epoch has two leaders is checked. Where that
 * is broken, `by` tells whose transaction it is.
 */
export type Txn = Zxid | Value<{ readonly zxid: Zxid; readonly by: Node }>;
export type History = List<Txn>;

/** What a server says of itself when it promises an epoch: who is more recent is decided by it. */
export type Summary = Value<{ readonly epoch: number; readonly history: History }>;

/**
 * How far a leader has come with a connected follower: it has not heard from it (connected), has its CEPOCH (asked), its
 * ACKEPOCH (promised), its ACKLD (synced).
 */
export type Stage = "connected" | "asked" | "promised" | "synced";

export interface ServerFields {
  // On stable storage. The last epoch that the server promised to follow (f.p in the paper),
  readonly acceptedEpoch: number;
  // the last whose leader it took the history of (f.a), and all transactions that it accepted.
  readonly currentEpoch: number;
  readonly history: History;
  // Volatile.
  readonly role: "looking" | "following" | "leading";
  readonly phase: "election" | "discovery" | "synchronization" | "broadcast";
  /** How many transactions of the history were delivered; 0 after a restart, and then they are delivered again. */
  readonly delivered: number;
  // Followers. Writes that were done of a NEWLEADER, if not all are one step.
  readonly leader: Node | null;
  readonly written: number;
  // Leaders: those connected, and the others that count for the quorum that is awaited, connected or not.
  readonly followers: Map<Node, Stage>;
  readonly counted: Set<Node>;
  // Before it proposes an epoch: the last that anybody promised. After that: the most recent history that it was told.
  readonly heard: number;
  readonly best: Summary | null;
  // How many transactions each follower has acknowledged, and if that is a step of its own, how many it was sent.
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

/** In the order of an epoch's life; the names are the paper's. */
export type Message =
  // Discovery: the last epoch that a follower promised; the epoch that its leader proposes; its promise.
  | (Header & { readonly type: "CEPOCH" | "NEWEPOCH"; readonly epoch: number })
  | (Header & {
      readonly type: "ACKEPOCH";
      readonly epoch: number;
      readonly history: History;
      /** Whether it is a promise. A follower that had promised the epoch before may follow, and is not counted. */
      readonly counts: boolean;
    })
  // Synchronization: the initial history of the epoch; a follower has it; all of that is committed.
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

/** How many transactions a history has up to the one with this zxid; -1 if it has none such. */
export function positionOf(history: History, zxid: Zxid): number {
  if (zxid === 0) return 0;
  const at = history.findIndex((txn) => zxidOf(txn) === zxid);
  return at < 0 ? -1 : at + 1;
}

/** What the leader of an epoch may propose after `last`: the first of a new epoch, or the next. */
export function isNext(last: Zxid, zxid: Zxid): boolean {
  return counterOf(zxid) === 1 ? epochOf(zxid) > epochOf(last) : zxid === last + 1;
}

export function isPrefix(start: History, history: History): boolean {
  return start.size <= history.size && history.take(start.size).equals(start);
}

/**
 * What is the same for every server that looks for a leader. Writing it reads nothing of the server, so a step that does is
 * remembered for every history; a new record made of what is kept would be another step for each.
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

/** Looks for a leader; it has its stable storage, and knows what it delivered. */
export const looking = (me: ServerRecord): ServerRecord => me.merge(LOOKING);
