/**
 * ZooKeeper with `files=true`: the variable, actions and invariants for a server's files (storage.ts).
 *
 * A server's `log` is then the history that it has in memory or has written since, and may differ from its files. Its
 * `claimed` is always the zxid that it would report in an election.
 *
 * Abstractions, in addition to those that zookeeper.ts lists for every setting. A name in parentheses is a finding of
 * docs/real-code/FINDINGS.md that the abstraction hides.
 * - A leader sends proposals only from its in-memory log, which has no size limit. ZooKeeper also reads them from its
 *   log files, if those are small compared with its snapshot (zookeeper-log-gap).
 * - A follower receives SNAP or TRUNC together with the commits that precede NEWLEADER.
 * - If a log file has no entry at or after the zxid of a TRUNC, the follower continues. ZooKeeper exits
 *   (zookeeper-failed-trunc).
 * - Only a restart can fail. ZooKeeper makes the same test whenever it loads its files before an election.
 */
import { flag, type IdSet, type Model, type Network, type PerNode, type State } from "dscheck";
import { firstZxid, lastZxid, type Node, type Zxid } from "../zab/server.ts";
import { type Log, type Message, restarted, type ServerRecord } from "./server.ts";
import { canStart, loaded, reloaded, Storage, syncModeOf, truncated, withSnapshot } from "./storage.ts";

/** The switches that need `files=true`. ZooKeeper 3.9.6 behaves as if all were on. */
export const FILE_SWITCHES = {
  truncKeepsFirst: flag({
    default: false,
    meaning: "with files: if the log file lacks the zxid of a TRUNC, the first later entry stays",
  }),
  truncKeepsSnapshot: flag({
    default: false,
    meaning:
      "with files: TRUNC leaves later transactions in a snapshot, such as the one that an election's winner takes",
  }),
  truncKeepsMemory: flag({
    default: false,
    meaning:
      "with files: a follower that loses its leader between TRUNC and NEWLEADER keeps its unwritten transactions",
  }),
  leaderAppliesLate: flag({
    default: false,
    meaning:
      "with files: the leader applies a committed transaction in a later step, and may send TRUNC in between",
  }),
  restartCanFail: flag({
    default: false,
    meaning: "with files: a server refuses to start if its last zxid has a later epoch than its currentEpoch",
  }),
};

export type FileSwitches = { readonly [Name in keyof typeof FILE_SWITCHES]: boolean };

/**
 * SNAP or TRUNC, together with the committed transactions that follow it. The follower applies them at once, but only
 * in memory. After a SNAP, `txns` is the whole history.
 */
interface Reset {
  readonly type: "SNAP" | "TRUNC";
  readonly from: Node;
  readonly to: Node;
  readonly txns: Log;
  /** The zxid of the snapshot, or the one after which the follower truncates its log. */
  readonly zxid: Zxid;
}

export type Packet = Message | Reset;

interface Variables {
  readonly nodes: IdSet<Node>;
  readonly server: PerNode<Node, ServerRecord>;
  readonly net: Network<Packet>;
}

/** The changes that the actions of zookeeper.ts make to a server's files. */
export interface Files {
  /** Returns the messages with which leader i brings follower j up to date. */
  readonly catchUp: (s: State, i: Node, j: Node) => readonly Packet[];
  /** The winner of an election takes a snapshot, before it has a quorum ("ZooKeeperServer.loadData"). */
  readonly elected: (s: State, i: Node) => State;
  /** Leader i has its quorum, and from now on reports the start of its epoch ("Leader.startZkServer"). */
  readonly established: (s: State, i: Node) => State;
  /** Follower j starts to handle NEWLEADER. After SNAP or TRUNC it takes a snapshot. */
  readonly saved: (s: State, j: Node) => State;
  /** Server j appends these transactions to its log file. */
  readonly written: (s: State, j: Node, txns: Log) => State;
  /** Server j has returned to leader election without a crash. Its state was `before`. */
  readonly lookingAgain: (s: State, j: Node, before: ServerRecord) => State;
  /** Returns whether a restart of server j would change its memory, or would fail. */
  readonly needsRestart: (s: State, j: Node) => boolean;
  /** Server j restarts from the files that it had in the state `crashed`. */
  readonly restarted: (s: State, j: Node, crashed: State) => State;
  readonly isRunning: (s: State, j: Node) => boolean;
}

/** Declares the files. Every log file starts with the transactions `common`. */
export function declareFiles(m: Model, variables: Variables, switches: FileSwitches, common: Log): Files {
  const { nodes, server, net } = variables;
  const storage = m.perNode("storage", nodes, Storage({ logFile: common }));

  const catchUp: Files["catchUp"] = (s, from, to) => {
    const { log, phase, applied, acceptedEpoch: epoch, claimed } = s.get(server, from);
    const { fromSnapshot, leaderApplied } = s.get(storage, from);
    // Until it has a quorum, a leader treats its whole log as committed and applied.
    const isServing = phase === "broadcast";
    const committed = isServing ? log.take(applied) : log;
    const inMemory = isServing && switches.leaderAppliesLate ? log.take(leaderApplied) : committed;
    const last = isServing ? Math.max(firstZxid(epoch) - 1, lastZxid(inMemory)) : claimed;
    const { type, zxid } = syncModeOf(s.get(server, to).claimed, last, inMemory.skip(fromSnapshot));
    const missing = committed.filter((txn) => txn > zxid);
    const outstanding = log.skip(committed.size);
    const newLeader = { type: "NEWLEADER", from, to, epoch, cutAfter: null, isSnapshot: false } as const;
    if (type === "DIFF")
      return [{ ...newLeader, txns: missing.concat(outstanding), committed: missing.size }];
    return [
      { type, from, to, zxid, txns: type === "SNAP" ? committed : missing },
      { ...newLeader, txns: outstanding, committed: 0 },
    ];
  };

  /** Replaces the memory of the follower that receives this message: the transactions `kept`, then the message's. */
  const reset = (s: State, { type, to: j, zxid, txns }: Reset, kept: Log): State => {
    const log = kept.concat(txns);
    return s
      .update(server, j, (me) =>
        me.merge({ log, applied: log.size, claimed: Math.max(zxid, lastZxid(txns)) }),
      )
      .update(storage, j, (mine) => mine.set("unsaved", type));
  };

  m.receive("SNAP", net, "SNAP", (s, message) => {
    // Only `snapshots=true`, which excludes files, sends a SNAP without a zxid.
    if (!("zxid" in message)) return;
    const { to: j, zxid, txns } = message;
    const fromSnapshot = txns.count((txn) => txn <= zxid);
    const next = s.update(storage, j, (mine) => mine.set("fromSnapshot", fromSnapshot));
    return reset(next, message, txns.clear());
  });

  // The follower cuts its log file at once, and loads its files again ("ZKDatabase.truncateLog").
  m.receive("TRUNC", net, "TRUNC", (s, message) => {
    const mine = reloaded(truncated(s.get(storage, message.to), message.zxid, switches));
    return reset(s.set(storage, message.to, mine), message, loaded(mine).log);
  });

  // The leader's commit thread applies the next committed transaction ("toBeApplied").
  if (switches.leaderAppliesLate)
    m.action("LeaderApply", { i: nodes }, (s, { i }) => {
      const { role, phase, applied: committedCount } = s.get(server, i);
      const mine = s.get(storage, i);
      if (role !== "leading" || phase !== "broadcast" || mine.leaderApplied >= committedCount) return;
      return s.set(storage, i, mine.set("leaderApplied", mine.leaderApplied + 1));
    });

  const established: Files["established"] = (s, i) => {
    const me = s.get(server, i);
    const next = s.set(server, i, me.set("claimed", firstZxid(me.currentEpoch) - 1));
    if (!switches.leaderAppliesLate) return next;
    return next.update(storage, i, (mine) => mine.set("leaderApplied", me.log.size));
  };

  const takeSnapshot = (s: State, j: Node): State =>
    s.update(storage, j, (mine) => withSnapshot(mine, s.get(server, j)).set("unsaved", null));

  const written: Files["written"] = (s, j, txns) =>
    s
      .update(storage, j, (mine) => mine.set("logFile", mine.logFile.concat(txns)))
      .update(server, j, (me) => me.set("claimed", Math.max(me.claimed, lastZxid(txns))));

  /** Returns server j and its storage after it has dropped its memory and loaded its files. */
  const afterLoading = (s: State, j: Node) => {
    const [before, files] = [s.get(server, j), s.get(storage, j)];
    return { me: restarted(before).merge(loaded(files)), mine: reloaded(files) };
  };

  // "Learner.shutdown" drops the memory only after an unsaved SNAP. Pull request #2459 also drops it after a TRUNC.
  const lookingAgain: Files["lookingAgain"] = (s, j, before) => {
    const { unsaved } = s.get(storage, j);
    if (unsaved === "SNAP" || (unsaved === "TRUNC" && !switches.truncKeepsMemory)) {
      const { me, mine } = afterLoading(s, j);
      return s.set(server, j, me).set(storage, j, mine);
    }
    const kept = s
      .update(server, j, (me) => me.set("claimed", before.claimed))
      .update(storage, j, (mine) => mine.merge({ unsaved: null, leaderApplied: 0 }));
    return written(kept, j, before.queue);
  };

  const afterRestart = (s: State, j: Node) => {
    const { me, mine } = afterLoading(s, j);
    return { me, mine: mine.set("hasExited", switches.restartCanFail && !canStart(mine, me.currentEpoch)) };
  };

  m.invariant(
    "HistoryOnDisk",
    { i: nodes },
    (s, { i }) => {
      const { phase, log } = s.get(server, i);
      return phase !== "broadcast" || loaded(s.get(storage, i)).log.equals(log);
    },
    { meaning: "a server that serves clients would load the same history from its files after a restart" },
  );

  if (switches.restartCanFail)
    m.invariant("Restarts", { i: nodes }, (s, { i }) => !s.get(storage, i).hasExited, {
      meaning: "a server that has crashed can start again",
    });

  return {
    catchUp,
    elected: takeSnapshot,
    established,
    saved: (s, j) => (s.get(storage, j).unsaved === null ? s : takeSnapshot(s, j)),
    written,
    lookingAgain,
    needsRestart: (s, j) => {
      const { me, mine } = afterRestart(s, j);
      return !me.equals(s.get(server, j)) || !mine.equals(s.get(storage, j));
    },
    restarted: (s, j, crashed) => {
      const { me, mine } = afterRestart(crashed, j);
      return s.set(server, j, me).set(storage, j, mine);
    },
    isRunning: (s, j) => !s.get(storage, j).hasExited,
  };
}
