/**
 * ZooKeeper: a server's snapshot and log files, and the leader's choice between DIFF, TRUNC and SNAP. Only `files=true`
 * uses this file. It has only values and pure functions; files.ts connects them to the model.
 *
 * Source: branch-3.9 of apache/zookeeper after release 3.9.5. Names in quotation marks are from that source.
 */
import { List, Record, type RecordOf } from "immutable";
import { counterOf, epochOf, lastZxid, type Zxid } from "../zab/server.ts";
import type { Log } from "./server.ts";

export interface StorageFields {
  // On disk.
  /** The transactions in the snapshot that a restart loads, which is the one with the highest zxid. */
  readonly snapshot: Log;
  /** The zxid in that snapshot's name. A restart replays only the later entries of the log file. */
  readonly snapshotZxid: Zxid;
  /** The entries of the log file. It lacks the transactions that arrived in a SNAP, or between TRUNC and NEWLEADER. */
  readonly logFile: Log;
  // In memory.
  /** The number of transactions that came from a snapshot. The in-memory log ("committedLog") starts after them. */
  readonly fromSnapshot: number;
  /** The message that has changed the follower's memory, until NEWLEADER saves that memory in a snapshot. */
  readonly unsaved: "SNAP" | "TRUNC" | null;
  /** Only with `leaderAppliesLate`: the number of transactions that a leader has applied. */
  readonly leaderApplied: number;
  /** Whether the server has refused to start. */
  readonly hasExited: boolean;
}

export type StorageRecord = RecordOf<StorageFields>;

export const Storage = Record<StorageFields>(
  {
    snapshot: List(),
    snapshotZxid: 0,
    logFile: List(),
    fromSnapshot: 0,
    unsaved: null,
    leaderApplied: 0,
    hasExited: false,
  },
  "Storage",
);

/** A server's data in memory. `claimed` is its "lastProcessedZxid". */
export interface Database {
  readonly log: Log;
  readonly claimed: Zxid;
}

/** Returns the data that a server loads from its files ("FileTxnSnapLog.restore"). */
export function loaded({ snapshot, snapshotZxid, logFile }: StorageRecord): Database {
  const replayed = logFile.filter((zxid) => zxid > snapshotZxid);
  return { log: snapshot.concat(replayed), claimed: Math.max(snapshotZxid, lastZxid(replayed)) };
}

/** Returns the storage of a server that has dropped its memory and loaded its files. */
export const reloaded = ({ snapshot, snapshotZxid, logFile }: StorageRecord): StorageRecord =>
  Storage({ snapshot, snapshotZxid, logFile, fromSnapshot: snapshot.size });

/** Returns whether a server accepts these files when it starts ("QuorumPeer.loadDataBase"). */
export const canStart = (storage: StorageRecord, currentEpoch: number): boolean =>
  epochOf(loaded(storage).claimed) <= currentEpoch;

/** Returns the storage after a snapshot of this data. An existing snapshot with a higher zxid hides the new one. */
export const withSnapshot = (storage: StorageRecord, { log, claimed }: Database): StorageRecord =>
  claimed < storage.snapshotZxid ? storage : storage.merge({ snapshot: log, snapshotZxid: claimed });

/** The transactions after its zxid that TRUNC fails to remove from the files. ZooKeeper has both defects. */
export interface TruncDefects {
  /** "FileTxnLog.truncate" cuts the file after the first entry that has at least this zxid, even if it is higher. */
  readonly truncKeepsFirst: boolean;
  /** "FileTxnSnapLog.truncateLog" changes no snapshot. */
  readonly truncKeepsSnapshot: boolean;
}

/** Returns the storage after TRUNC. */
export function truncated(storage: StorageRecord, zxid: Zxid, defects: TruncDefects): StorageRecord {
  const upToZxid = (log: Log): Log => log.takeWhile((entry) => entry <= zxid);
  const { logFile, snapshot, snapshotZxid } = storage;
  const lowerCount = logFile.count((entry) => entry < zxid);
  const cut = storage.set(
    "logFile",
    defects.truncKeepsFirst ? logFile.take(lowerCount + 1) : upToZxid(logFile),
  );
  if (defects.truncKeepsSnapshot) return cut;
  return cut.merge({ snapshot: upToZxid(snapshot), snapshotZxid: Math.min(snapshotZxid, zxid) });
}

/** How a follower catches up. The leader then sends every transaction after `zxid` as a proposal. */
export interface SyncMode {
  readonly type: "DIFF" | "TRUNC" | "SNAP";
  readonly zxid: Zxid;
}

/**
 * Returns the leader's choice for a follower that reports the zxid `peer` ("LearnerHandler.syncFollower"). `last` is the
 * leader's "lastProcessedZxid". A zxid with the counter 0 marks the start of an epoch, and names no transaction.
 */
export function syncModeOf(peer: Zxid, last: Zxid, committedLog: Log): SyncMode {
  if (peer === last) return { type: "DIFF", zxid: peer };
  const [min, max] = [committedLog.first(last), committedLog.last(last)];
  const isEpochStart = counterOf(peer) === 0;
  if (peer > max && !isEpochStart) return { type: "TRUNC", zxid: max };
  const isKnown = isEpochStart ? min <= peer && peer <= max : committedLog.includes(peer);
  return isKnown ? { type: "DIFF", zxid: peer } : { type: "SNAP", zxid: last };
}
