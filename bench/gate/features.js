// @ts-check
/** Whole features for the one-file Raft and Zab, and mistakes inside them. */
import { after, before, combined, replacing, rowsOf } from "./edits.js";

/** Compaction and InstallSnapshot. The first snapshotIndex entries of `log` stand for the snapshot. */
const SNAPSHOTS = combined(
  after("  votedFor: Node | null;\n  log: Log;", "  snapshotIndex: number;"),
  replacing("log: List(), commitIndex: 0", "log: List(), snapshotIndex: 0, commitIndex: 0"),
  after('  | ({ type: "Heartbeat" } & Append)', '  | ({ type: "InstallSnapshot" } & Append)'),
  replacing(
    "    restart: faultBudget(",
    `    compactions: integer({ default: 1, max: 20, meaning: "snapshots that servers take" }),
    restart: faultBudget(`,
  ),
  replacing(
    "    const restarts =",
    `    const compactions = m.budget("compactions", p.compactions);
    const restarts =`,
  ),
  replacing(
    "const due = nodes.others(i).toMap((j) => nextEntry(me, i, j) ?? nextHeartbeat(me, i, j));",
    "const due = nodes.others(i).toMap((j) => nextSnapshot(me, i, j) ?? nextEntry(me, i, j) ?? nextHeartbeat(me, i, j));",
  ),
  replacing(
    "      const next = Server({ currentTerm: me.currentTerm, votedFor: me.votedFor, log: me.log });",
    `      const { currentTerm, votedFor, log, snapshotIndex } = me;
      const next = Server({ currentTerm, votedFor, log, snapshotIndex, commitIndex: snapshotIndex });`,
  ),
  before(
    "// --- crashes (5.5) ---",
    `// --- snapshots (7) ---

    m.action("Compact", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.commitIndex <= me.snapshotIndex) return;
      return s.spend(compactions).set(server, i, me.set("snapshotIndex", me.commitIndex));
    });

    function nextSnapshot(me: Server, i: Node, j: Node): (Message & Append) | null {
      if (nextEntry(me, i, j) === null || me.nextIndex.get(j)! > me.snapshotIndex) return null;
      return { type: "InstallSnapshot", from: i, to: j, term: me.currentTerm, ...appendAfter(me, 0, me.snapshotIndex) };
    }

    /** A follower that has the last entry of the snapshot keeps its log. */
    function install(me: Server, entries: Log): Server {
      const index = entries.size;
      if (index <= me.commitIndex) return me;
      if (termAt(me.log, index) === entries.last(0)) return me.set("commitIndex", index);
      return me.merge({ log: entries, snapshotIndex: index, commitIndex: index });
    }

    m.receive("HandleInstallSnapshot", net, "InstallSnapshot", (s, { from, to: i, term, entries }) => {
      if (term < s.get(server, i).currentTerm) return s;
      const next = install(withTerm(s.get(server, i), term).merge(FOLLOWER), entries);
      return s
        .set(server, i, next)
        .send(net, { type: "AppendEntriesResponse", from: i, to: from, term, success: true, matchIndex: entries.size });
    });`,
  ),
);

/** A leader promotes or demotes one other server at a time. The lemmas and the progress properties use the new quorums. */
const VOTERS = combined(
  after(
    "type Log = List<number>;",
    `/** The entries that change the voters, by index. */
type Changes = Map<number, Set<Node>>;`,
  ),
  after("  votedFor: Node | null;\n  log: Log;", "  changes: Changes;"),
  replacing("log: List(), commitIndex: 0", "log: List(), changes: Map(), commitIndex: 0"),
  replacing("entries: Log; leaderCommit", "entries: Log; changes: Changes; leaderCommit"),
  before(
    "// --- leader election (5.2) ---",
    `// --- membership ---

    const lastChange = (me: Server) => me.changes.keySeq().max() ?? 0;
    const votersOf = (me: Server) => me.changes.get(lastChange(me)) ?? nodes.toSet();
    const hasQuorum = (me: Server, test: (j: Node) => boolean) => 2 * votersOf(me).count(test) > votersOf(me).size;

    m.action("ChangeVoters", { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      if (me.role !== "leader" || i === j) return;
      if (lastChange(me) > me.commitIndex) return;
      if (termAt(me.log, me.commitIndex) !== me.currentTerm) return;
      const voters = votersOf(me).has(j) ? votersOf(me).delete(j) : votersOf(me).add(j);
      const log = me.log.push(me.currentTerm);
      return commitAndSend(s.spend(requests), i, me.merge({ log, changes: me.changes.set(log.size, voters) }));
    });`,
  ),
  replacing(
    '      if (me.role === "leader") return;',
    '      if (me.role === "leader" || !votersOf(me).has(i)) return;',
  ),
  replacing("me.votesGranted.size < nodes.majority", "!hasQuorum(me, (j) => me.votesGranted.has(j))"),
  replacing(
    "appendAfter({ log, commitIndex }: Server",
    "appendAfter({ log, changes: all, commitIndex }: Server",
  ),
  replacing(
    "      return { prevLogIndex, prevLogTerm: termAt(log, prevLogIndex)!, entries, leaderCommit };",
    `      const changes = all.filter((_, index) => index > prevLogIndex && index <= prevLogIndex + count);
      return { prevLogIndex, prevLogTerm: termAt(log, prevLogIndex)!, entries, changes, leaderCommit };`,
  ),
  replacing(
    "prevLogTerm, entries, leaderCommit }: Append",
    "prevLogTerm, entries, changes, leaderCommit }: Append",
  ),
  replacing(
    "      return me.merge({ log, commitIndex });",
    `      const kept = hasEntries ? me.changes : me.changes.filter((_, index) => index <= prevLogIndex);
      return me.merge({ log, changes: kept.merge(changes), commitIndex });`,
  ),
  replacing(
    "nodes.count((j) => j === i || me.matchIndex.get(j)! >= index) >= nodes.majority",
    "hasQuorum(me, (j) => j === i || me.matchIndex.get(j)! >= index)",
  ),
  replacing(
    "votedFor: me.votedFor, log: me.log }",
    "votedFor: me.votedFor, log: me.log, changes: me.changes }",
  ),
  replacing(
    `      const logsIn = (s: StateView) => nodes.map((i) => s.get(server, i).log);
`,
    "",
  ),
  replacing(
    `      m.invariant("CommitHasMajority", (s) => 2 * logsIn(s).count((log) => hasCommits(s, log)) > nodes.size, {
        meaning: "a majority stores every committed entry",
      });

`,
    "",
  ),
  replacing(
    `        (s) => {
          const logs = logsIn(s);
          const isElectable = (log: Log) => 2 * logs.count((other) => !isBehind(log, other)) > nodes.size;
          return logs.every((log) => hasCommits(s, log) || !isElectable(log));
        },`,
    `        { i: nodes },
        (s, { i }) => {
          const me = s.get(server, i);
          return hasCommits(s, me.log) || !hasQuorum(me, (j) => !isBehind(me.log, s.get(server, j).log));
        },`,
  ),
  after(
    '      m.fair("weak", ["Stabilize", "Timeout"]);',
    `
      const lacksQuorum = (s: StateView, i: Node) => !hasQuorum(s.get(server, i), (j) => !environment.isDown(s, j));`,
  ),
  replacing(
    "nodes.some((i) => nodes.every((j) => environment",
    "nodes.some((i) => lacksQuorum(s, i) || nodes.every((j) => environment",
  ),
  replacing("return !leads(s, i, i) ||", "return !leads(s, i, i) || lacksQuorum(s, i) ||"),
);

/** A follower writes proposals in the background, and acknowledges a group of them at once. */
const GROUP_COMMIT = combined(
  after(
    "interface RoleState {",
    `  /** The number of transactions at the end of the history that are not on disk. Leaving a leader writes them. */
  unflushed: number;`,
  ),
  after("const LOOKING: RoleState = {", "  unflushed: 0,"),
  replacing('"PROPOSE", (s, { from: i, to: j, zxid })', '"PROPOSE", (s, { to: j, zxid })'),
  replacing(
    `      return s
        .set(server, j, me.set("history", me.history.push(zxid)))
        .send(net, { type: "ACK", from: j, to: i, zxid });
    });`,
    `      return s.set(server, j, me.merge({ history: me.history.push(zxid), unflushed: me.unflushed + 1 }));
    });

    m.action("Flush", { j: nodes }, (s, { j }) => {
      const me = s.get(server, j);
      if (me.unflushed === 0 || me.leader === null) return;
      const flushed = s.set(server, j, me.set("unflushed", 0));
      return flushed.send(net, { type: "ACK", from: j, to: me.leader, zxid: me.history.last(0) });
    });`,
  ),
  replacing("position === me.acked.get(j, 0) + 1", "position > me.acked.get(j, 0)"),
  replacing(
    "me.merge({ ...LOOKING, delivered: 0 })",
    "me.merge({ ...LOOKING, delivered: 0, history: me.history.skipLast(me.unflushed) })",
  ),
  replacing('"Lead", "Join",', '"Lead", "Join", "Flush",'),
);

/** Observers get only committed transactions, and have no vote. A leader that is down closes no connection to them. */
const OBSERVERS = combined(
  after(
    "type Message = { from: Node; to: Node } & Body;",
    `
type Observer = ModelValue<"observer">;
type Notice = { from: Node; to: Observer } & ({ type: "SNAP"; history: History } | { type: "INFORM"; zxid: Zxid });
const Replica = Record<{ source: Node | null; history: History }>({ source: null, history: List() }, "Replica");`,
  ),
  replacing(
    "    requests: integer(",
    `    observers: integer({ default: 1, min: 1, max: 3, meaning: "servers without a vote" }),
    requests: integer(`,
  ),
  replacing(
    "    const oracle =",
    `    const observers = m.scalarset("observer", p.observers);
    const replica = m.perNode("replica", observers, Replica());
    const feed = m.network<Notice>("feed", observers, { kind: "fifo", from: nodes });
    const oracle =`,
  ),
  replacing(
    "const next = deliverAtLeader(s, i, delivered + 1);",
    "const next = inform(deliverAtLeader(s, i, delivered + 1), i, zxid);",
  ),
  replacing(
    "disconnect(net, i, j), lookAgain(s, i));",
    "disconnect(net, i, j), dropObservers(lookAgain(s, i), i));",
  ),
  before(
    "// --- failures ---",
    `// --- observers ---

    const observersOf = (s: State, i: Node) => observers.filter((o) => s.get(replica, o).source === i);

    // An observer connects to an established leader that is not behind it.
    m.action("Observe", { i: nodes, o: observers }, (s, { i, o }) => {
      const [leader, me] = [s.get(server, i), s.get(replica, o)];
      if (me.source !== null || leader.role !== "leading" || leader.phase !== "broadcast") return;
      if (leader.delivered < me.history.size) return;
      return s.set(replica, o, me.set("source", i)).send(feed, { type: "SNAP", from: i, to: o, history: deliveredBy(leader) });
    });

    function inform(s: State, i: Node, zxid: Zxid): State {
      return observersOf(s, i).reduce((next, o) => next.send(feed, { type: "INFORM", from: i, to: o, zxid }), s);
    }

    function dropObservers(s: State, i: Node): State {
      return observersOf(s, i).reduce((next, o) => next.update(replica, o, (me) => me.set("source", null)).clear(feed, i, o), s);
    }

    m.receive("SNAP", feed, "SNAP", (s, { to: o, history }) => s.update(replica, o, (me) => me.set("history", history)));
    m.receive("INFORM", feed, "INFORM", (s, { to: o, zxid }) =>
      s.update(replica, o, (me) => me.set("history", me.history.push(zxid))),
    );

    m.invariant("ObserverAgrees", { o: observers }, (s, { o }) =>
      s.get(replica, o).history.every((zxid, at) => s.get(committed).get(at + 1)?.zxid === zxid),
    );`,
  ),
  replacing(
    '      m.fair("weak", ["Stabilize", "Lead",',
    `      m.action("ObserverTimeout", { o: observers }, (s, { o }) => {
        const i = s.get(replica, o).source;
        return i !== null && environment.isDown(s, i) && dropObservers(s, i);
      });
      m.fair("weak", feed);
      m.fair("weak", ["Observe", "ObserverTimeout", "Stabilize", "Lead",`,
  ),
  replacing(
    '      m.infinitelyOften("LeaderElected"',
    `      m.infinitelyOften(
        "ObserverCatchesUp",
        { i: nodes, o: observers },
        (s, { i, o }) => !isEstablished(s, i) || s.get(replica, o).history.size >= s.get(server, i).delivered,
      );

      m.infinitelyOften("LeaderElected"`,
  ),
  replacing(
    "dropObservers(lookAgain(s, i), i));",
    "environment.isDown(s, i) ? lookAgain(s, i) : dropObservers(lookAgain(s, i), i));",
  ),
);

const CORRECT = {
  raft: { snapshots: SNAPSHOTS, voters: VOTERS },
  zab: { "group-commit": GROUP_COMMIT, observers: OBSERVERS },
};

const MISTAKES = {
  raft: {
    // A late copy of a snapshot replaces a longer log.
    "late-snapshot": combined(
      SNAPSHOTS,
      replacing(
        `      if (index <= me.commitIndex) return me;
      if (termAt(me.log, index) === entries.last(0)) return me.set("commitIndex", index);
`,
        "      if (index < me.snapshotIndex) return me;\n",
      ),
    ),
    // A follower whose log is long enough keeps it, without comparing the term.
    "snapshot-no-term-check": combined(
      SNAPSHOTS,
      replacing("termAt(me.log, index) === entries.last(0)", "me.log.size >= index"),
    ),
    // A new leader changes the voters before it has committed in its term (raft-dev, 2015).
    "change-before-commit": combined(
      VOTERS,
      replacing(
        `      if (termAt(me.log, me.commitIndex) !== me.currentTerm) return;
`,
        "",
      ),
    ),
    // A change stays in force after its entry is truncated.
    "change-survives-truncation": combined(
      VOTERS,
      replacing(
        "hasEntries ? me.changes : me.changes.filter((_, index) => index <= prevLogIndex)",
        "me.changes",
      ),
    ),
  },
  zab: {
    // A follower that is still synchronizing writes proposals, but never acknowledges them.
    "no-ack-while-syncing": combined(
      GROUP_COMMIT,
      replacing(
        "      return flushed.send(",
        `      if (me.phase !== "broadcast") return flushed;
      return flushed.send(`,
      ),
    ),
    // An observer notices a dead leader only if it has no transaction yet.
    "observer-keeps-dead-leader": combined(
      OBSERVERS,
      replacing(
        "i !== null && environment.isDown(s, i) &&",
        "i !== null && s.get(replica, o).history.isEmpty() && environment.isDown(s, i) &&",
      ),
    ),
  },
};

export const FEATURES = [...rowsOf(CORRECT, { isCorrect: true }), ...rowsOf(MISTAKES, { isCorrect: false })];
