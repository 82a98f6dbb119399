/**
 * ZooKeeper: what a server holds and what servers say to each other, from the election of a leader on. Names in quotation marks
 * are those of its source, org.apache.zookeeper.server.quorum.
 */
import { List, Map, Record, type RecordOf, Set } from "immutable";
import { lastZxid, type Node, type Zxid } from "../zab/server.ts";

export type Log = List<Zxid>;

export interface ServerFields {
  // On disk.
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly log: Log;
  /** What is on disk as long as memory has a snapshot that is not; null if the log is. */
  readonly disk: Log | null;
  /** Transactions that a restart passes over, as the snapshot on disk is marked as having them. */
  readonly passedOver: Log;
  // In memory.
  readonly role: "looking" | "following" | "leading";
  readonly phase: "election" | "synchronization" | "broadcast";
  /** How many transactions of the log clients of this server can see. */
  readonly applied: number;
  /** The last transaction that it tells of itself in an election. */
  readonly claimed: Zxid;
  // Followers. Proposals that nobody has begun to write ("packetsNotLogged"), those that the log thread will write
  // ("SyncRequestProcessor"), commits that the commit thread will apply, and what is done of a NEWLEADER.
  readonly leader: Node | null;
  readonly unlogged: Log;
  readonly queue: Log;
  readonly commits: Log;
  readonly done: number;
  /** Transactions that it has, and as a leader would not send to others ("committedLog" lacks them); see versions.ts. */
  readonly untold: Log;
  // Leaders: who has acknowledged NEWLEADER (true), and up to which transaction each follower has the log.
  readonly followers: Map<Node, boolean>;
  readonly counted: Set<Node>;
  readonly acked: Map<Node, number>;
}

export type ServerRecord = RecordOf<ServerFields>;

export const Server = Record<ServerFields>(
  {
    acceptedEpoch: 0,
    currentEpoch: 0,
    log: List(),
    disk: null,
    passedOver: List(),
    role: "looking",
    phase: "election",
    applied: 0,
    claimed: 0,
    leader: null,
    unlogged: List(),
    queue: List(),
    commits: List(),
    done: 0,
    untold: List(),
    followers: Map(),
    counted: Set(),
    acked: Map(),
  },
  "Server",
);

interface Header {
  readonly from: Node;
  readonly to: Node;
}

export type Message =
  /** All that is committed, for a follower that lacks something of it. */
  | (Header & { readonly type: "SNAP"; readonly txns: Log })
  /**
   * DIFF or TRUNC, the proposals and commits after it, and NEWLEADER itself: until that comes a follower does nothing with them
   * that a crash would not undo.
   */
  | (Header & {
      readonly type: "NEWLEADER";
      readonly epoch: number;
      /** The transaction after which the follower's log is cut off; null for DIFF. */
      readonly cutAfter: Zxid | null;
      readonly txns: Log;
      /** How many of these are committed. */
      readonly committed: number;
      /** Whether it comes after a SNAP, which the follower now writes. */
      readonly isSnapshot: boolean;
    })
  | (Header & { readonly type: "UPTODATE" })
  /** An ACK with counter 0 is that of NEWLEADER. */
  | (Header & { readonly type: "PROPOSAL" | "COMMIT" | "ACK"; readonly zxid: Zxid });

export type MessageOf<Type extends Message["type"]> = Message & { readonly type: Type };

/** All that a follower was told to write, whether it is written or not. */
export const accepted = ({ log, queue }: ServerRecord): Log => log.concat(queue);

/** Writes transactions. */
export const withWritten = (me: ServerRecord, txns: Log): ServerRecord =>
  me.merge({ log: me.log.concat(txns), disk: me.disk === null ? null : me.disk.concat(txns) });

/** After a crash: the disk is read again. */
export function restarted({
  acceptedEpoch,
  currentEpoch,
  log,
  disk,
  passedOver,
}: ServerRecord): ServerRecord {
  const written = disk ?? log;
  return Server({
    acceptedEpoch,
    currentEpoch,
    log: written.filter((zxid) => !passedOver.includes(zxid)),
    claimed: lastZxid(written),
  });
}
