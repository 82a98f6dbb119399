/**
 * ZooKeeper: its versions and proposed fixes. They differ in the order of a follower's steps for NEWLEADER, and in the
 * state that a server keeps when it looks for a leader again.
 *
 * A version is not a whole release: it changes only the code that its comment names. For example, every release before
 * 3.9.3 also has the bug of "queue-survives". A version's steps are those after DIFF. The model also uses them after
 * TRUNC, where ZooKeeper writes a snapshot instead.
 */
import { lastZxid } from "../zab/server.ts";
import { accepted, Server, type ServerRecord } from "./server.ts";

/**
 * One step in a follower's handling of NEWLEADER:
 * epoch          Writes the epoch.
 * log            Writes all proposals.
 * log-committed  Writes only the committed proposals.
 * queue          Hands the proposals to the log thread.
 * apply          Makes the committed transactions visible to clients.
 * apply-untold   Like apply, but leaves them out of the in-memory log that the server would send as a leader.
 * answer         Sends the ACK.
 */
export type Deed = "epoch" | "log" | "log-committed" | "queue" | "apply" | "apply-untold" | "answer";

export interface Version {
  /** The steps, in order. Between two steps the follower may crash, and its other threads continue. */
  readonly deeds: readonly Deed[];
  /** Returns the state of a server that goes back to leader election without having crashed. */
  readonly lookingAgain: (me: ServerRecord) => ServerRecord;
  /**
   * Whether a snapshot wrongly claims to contain the transactions that commit while the leader is creating it.
   */
  readonly marksAhead?: boolean;
  /**
   * True if the version's bug shows only with snapshots, false if it shows only without them. Some bugs need a
   * committed transaction to arrive as a proposal. Snapshots hide these bugs, because the follower then gets all
   * committed transactions in the snapshot, and writes the snapshot before it responds.
   */
  readonly needsSnapshots?: boolean;
}

/** Returns to leader election. The log thread first writes its queue, so the server reports its log's last zxid. */
const lookingAgain = (me: ServerRecord): ServerRecord => {
  const { acceptedEpoch, currentEpoch, applied, disk, passedOver } = me;
  const log = disk ?? accepted(me);
  return Server({ acceptedEpoch, currentEpoch, log, passedOver, applied, claimed: lastZxid(log) });
};

export const VERSIONS = {
  // ZooKeeper 3.9.4 and later, with the fixes for ZOOKEEPER-4394 (pull request #2152), 4712 and 4925. These releases
  // still have the defects that the header of zookeeper.ts lists.
  repaired: { deeds: ["log-committed", "apply", "epoch", "answer"], lookingAgain },
  // Before ZOOKEEPER-3911: the follower writes the proposals only after UPTODATE.
  "unlogged-until-uptodate": { deeds: ["epoch", "answer"], lookingAgain, needsSnapshots: false },
  // After ZOOKEEPER-3911, as in 3.9.0 and 3.9.1: the log thread writes the proposals asynchronously.
  "logged-by-thread": { deeds: ["epoch", "queue", "answer"], lookingAgain },
  // Proposed fixes, each named after its pull request in apache/zookeeper. Release 3.9.2 has #2111.
  "pr-1848": { deeds: ["epoch", "log", "apply", "answer"], lookingAgain },
  "pr-1930": { deeds: ["queue", "epoch", "answer"], lookingAgain },
  "pr-1993": { deeds: ["epoch", "log", "answer"], lookingAgain },
  "pr-2111": { deeds: ["log", "epoch", "answer"], lookingAgain },
  // ZOOKEEPER-2845: the server reports the last zxid that it has applied in memory, not the last one in its log.
  "claims-memory": {
    deeds: ["log-committed", "apply", "epoch", "answer"],
    lookingAgain: (me) => {
      const next = lookingAgain(me);
      return next.set("claimed", lastZxid(next.log.take(next.applied)));
    },
  },
  // ZOOKEEPER-4925, in 3.9.3: transactions that a follower applies while it catches up are missing from the in-memory
  // log that it would send to others.
  "hole-in-memory": {
    deeds: ["log-committed", "apply-untold", "epoch", "answer"],
    lookingAgain: (me) => lookingAgain(me).set("untold", me.untold),
    needsSnapshots: false,
  },
  // ZOOKEEPER-3642: if the follower loses its leader before it has written a snapshot, the snapshot stays in memory.
  "snapshot-in-memory": {
    deeds: ["log-committed", "apply", "epoch", "answer"],
    lookingAgain: (me) => {
      const next = lookingAgain(me);
      return me.disk === null ? next : next.merge({ log: me.log, disk: me.disk, claimed: lastZxid(me.log) });
    },
    needsSnapshots: true,
  },
  // ZOOKEEPER-3104: the leader queues NEWLEADER before it makes the snapshot.
  "newleader-too-early": {
    deeds: ["log-committed", "apply", "epoch", "answer"],
    lookingAgain,
    marksAhead: true,
    needsSnapshots: true,
  },
  // ZOOKEEPER-4712, before 3.9.3: the log thread continues to write its queue while the server looks for a leader.
  "queue-survives": {
    deeds: ["log-committed", "apply", "epoch", "answer"],
    lookingAgain: (me) => {
      const { acceptedEpoch, currentEpoch, log, queue, applied } = me;
      return Server({ acceptedEpoch, currentEpoch, log, queue, applied, claimed: lastZxid(log) });
    },
  },
} as const satisfies { readonly [name: string]: Version };

export type VersionName = keyof typeof VERSIONS;
export const VERSION_NAMES = Object.keys(VERSIONS) as VersionName[];
