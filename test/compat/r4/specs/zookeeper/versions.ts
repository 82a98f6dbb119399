/**
 * ZooKeeper: what versions, and repairs that were proposed, differ in: the order in which a follower does what NEWLEADER asks for,
 * and what a server remembers when it looks for a leader again.
 */
import { lastZxid } from "../zab/server.ts";
import { accepted, Server, type ServerRecord } from "./server.ts";

/**
 * One thing that a follower does with a NEWLEADER: writes the epoch; writes all proposals, or only those that are committed;
 * leaves them to the log thread; shows clients what is committed; answers.
 */
export type Deed = "epoch" | "log" | "log-committed" | "queue" | "apply" | "apply-untold" | "answer";

export interface Version {
  /** In their order. Between two of them the follower may crash, and its other threads go on. */
  readonly deeds: readonly Deed[];
  /** What a server is that looks for a leader again without having crashed. */
  readonly lookingAgain: (me: ServerRecord) => ServerRecord;
  /** Whether a snapshot is marked as having what is committed while it is made, and that comes after NEWLEADER. */
  readonly marksAhead?: boolean;
  /**
   * Set where the mistake shows only with snapshots (true), or only without. With them a follower that lacks anything committed
   * is sent all of it in a snapshot, which it writes before it answers; so nothing committed comes as a proposal.
   */
  readonly needsSnapshots?: boolean;
}

/** The log thread ends when its queue is written; what is claimed is read from the log after that. */
const lookingAgain = (me: ServerRecord): ServerRecord => {
  const { acceptedEpoch, currentEpoch, applied, disk, passedOver } = me;
  const log = disk ?? accepted(me);
  return Server({ acceptedEpoch, currentEpoch, log, passedOver, applied, claimed: lastZxid(log) });
};

export const VERSIONS = {
  // ZOOKEEPER-4394, pull request #2152: 3.9.3.
  repaired: { deeds: ["log-committed", "apply", "epoch", "answer"], lookingAgain },
  // Before ZOOKEEPER-3911: proposals are written when the follower is up to date.
  "unlogged-until-uptodate": { deeds: ["epoch", "answer"], lookingAgain, needsSnapshots: false },
  // After it: the log thread writes them, some time. 3.9.0.
  "logged-by-thread": { deeds: ["epoch", "queue", "answer"], lookingAgain },
  // Pull requests #1848, #1930, #1993 and #2111.
  "pr-1848": { deeds: ["epoch", "log", "apply", "answer"], lookingAgain },
  "pr-1930": { deeds: ["queue", "epoch", "answer"], lookingAgain },
  "pr-1993": { deeds: ["epoch", "log", "answer"], lookingAgain },
  "pr-2111": { deeds: ["log", "epoch", "answer"], lookingAgain },
  // ZOOKEEPER-2845: what is claimed is what the memory has, and that is what was committed.
  "claims-memory": {
    deeds: ["log-committed", "apply", "epoch", "answer"],
    lookingAgain: (me) => {
      const next = lookingAgain(me);
      return next.set("claimed", lastZxid(next.log.take(next.applied)));
    },
  },
  // ZOOKEEPER-4925: what is applied while a follower catches up is missing in the log that it keeps in memory for others. 3.9.3.
  "hole-in-memory": {
    deeds: ["log-committed", "apply-untold", "epoch", "answer"],
    lookingAgain: (me) => lookingAgain(me).set("untold", me.untold),
    needsSnapshots: false,
  },
  // ZOOKEEPER-3642: a snapshot that was not written when the leader was lost stays in memory.
  "snapshot-in-memory": {
    deeds: ["log-committed", "apply", "epoch", "answer"],
    lookingAgain: (me) => {
      const next = lookingAgain(me);
      return me.disk === null ? next : next.merge({ log: me.log, disk: me.disk, claimed: lastZxid(me.log) });
    },
    needsSnapshots: true,
  },
  // ZOOKEEPER-3104: NEWLEADER is sent before the snapshot is made.
  "newleader-too-early": {
    deeds: ["log-committed", "apply", "epoch", "answer"],
    lookingAgain,
    marksAhead: true,
    needsSnapshots: true,
  },
  // ZOOKEEPER-4712: the log thread goes on writing what it had left.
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
