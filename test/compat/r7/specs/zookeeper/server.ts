/**
 * ZooKeeper: the state of a server and the messages, from the election of a leader onwards. Names in quotation marks
 * are from its source code, org.apache.zookeeper.server.quorum.
 */
import { List, Map, Record, type RecordOf, Set } from "immutable";
import { epochOf, lastZxid, type Node, type Zxid } from "../zab/server.ts";

export type Log = List<Zxid>;

export interface ServerFields {
  // On disk.
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly log: Log;
  /** The log on disk, or null if it equals `log`. The two differ while a received snapshot is only in memory. */
  readonly disk: Log | null;
  /** Transactions that a restart does not replay, because the snapshot on disk wrongly claims to contain them. */
  readonly passedOver: Log;
  // In memory.
  readonly role: "looking" | "following" | "leading";
  readonly phase: "election" | "synchronization" | "broadcast";
  /** The number of transactions in the log that this server's clients can see. */
  readonly applied: number;
  /** The last zxid that the server reports in an election. */
  readonly claimed: Zxid;
  // Followers:
  // unlogged  proposals that no thread has started to write ("packetsNotLogged")
  // queue     proposals that the log thread will write ("SyncRequestProcessor")
  // commits   commits that the commit thread will apply
  // done      the number of completed steps of the current NEWLEADER
  readonly leader: Node | null;
  readonly unlogged: Log;
  readonly queue: Log;
  readonly commits: Log;
  readonly done: number;
  /**
   * Transactions that a bug has left out of ZooKeeper's in-memory "committedLog" (see versions.ts). A leader uses that
   * in-memory log to bring its followers up to date.
   */
  readonly untold: Log;
  // Leaders:
  // followers  whether each connected follower has acknowledged NEWLEADER
  // counted    the followers that count towards the quorum for NEWLEADER
  // acked      the number of transactions that each follower has acknowledged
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

/** Returns a server that has just started with this committed history. */
export function startedWith(log: Log): ServerRecord {
  const claimed = lastZxid(log);
  return Server({ acceptedEpoch: epochOf(claimed), currentEpoch: epochOf(claimed), log, claimed });
}

interface Header {
  readonly from: Node;
  readonly to: Node;
}

export type Message =
  /** All committed transactions, for a follower that lacks some of them. */
  | (Header & { readonly type: "SNAP"; readonly txns: Log })
  /**
   * One message that stands for DIFF or TRUNC, the proposals and commits after it, and NEWLEADER. Merging them loses
   * nothing for DIFF, because the follower only collects the proposals until NEWLEADER arrives. For TRUNC it hides
   * bugs: ZooKeeper cuts the log file at once, and applies the commits to its memory, which survives a disconnect. With
   * `files=true`, TRUNC is therefore a message of its own (files.ts).
   */
  | (Header & {
      readonly type: "NEWLEADER";
      readonly epoch: number;
      /** The follower truncates its log after this transaction; null for DIFF. */
      readonly cutAfter: Zxid | null;
      readonly txns: Log;
      /** The number of transactions in `txns` that are committed. */
      readonly committed: number;
      /** Whether this message follows a SNAP. The follower then writes that snapshot to disk. */
      readonly isSnapshot: boolean;
    })
  | (Header & { readonly type: "UPTODATE" })
  /** An ACK whose zxid has the counter 0 acknowledges NEWLEADER. */
  | (Header & { readonly type: "PROPOSAL" | "COMMIT" | "ACK"; readonly zxid: Zxid });

export type MessageOf<Type extends Message["type"]> = Message & { readonly type: Type };

/** Returns the transactions that a follower has written or has queued for writing. */
export const accepted = ({ log, queue }: ServerRecord): Log => log.concat(queue);

/** Returns the server after it has written these transactions to its log. */
export const withWritten = (me: ServerRecord, txns: Log): ServerRecord =>
  me.merge({ log: me.log.concat(txns), disk: me.disk === null ? null : me.disk.concat(txns) });

/** Returns the server after a crash and a restart from its disk. */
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
